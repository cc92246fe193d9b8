-- The terms of sale under which a car got its licence. They are copied here before they are first edited.
create table kept_terms (
    tenant_id text not null,
    case_id uuid not null,
    -- The buyer's name, folded for searches.
    search_text text not null,
    body jsonb not null,
    primary key (tenant_id, case_id)
);

-- The name of the buyer for whom a link was made. If it is empty, the link belongs to the car's buyer when it is next opened.
alter table buyer_links add column buyer text not null default '';

update buyer_links
set buyer = coalesce(
    (select c.body -> 'buyer' ->> 'name'
     from car_terms t
     join contracts c on c.tenant_id = t.tenant_id and c.id = t.contract_id
     where t.tenant_id = buyer_links.tenant_id and t.case_id = buyer_links.case_id),
    (select v.value
     from paper_values v
     where v.tenant_id = buyer_links.tenant_id and v.case_id = buyer_links.case_id and v.name = 'buyer.name'),
    '');
