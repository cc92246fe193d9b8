-- An issued paper is known by the print number of its first issue, which its later prints name.
create index paper_prints_by_paper on paper_prints (tenant_id, (coalesce(body ->> 'first_print', number)));
create index paper_prints_by_issue on paper_prints (tenant_id, (coalesce(body -> 'issue' ->> 'number', number)));

-- The texts of each revision, as it was issued.
create table paper_copies (
    tenant_id text not null,
    paper_id text not null,
    revision integer not null,
    format integer not null,
    content text not null,
    primary key (tenant_id, paper_id, revision)
) strict;

-- The issued papers that are void, or whose copies were erased.
create table paper_marks (
    tenant_id text not null,
    paper_id text not null,
    voided_at integer,
    void_reason text,
    erased_at integer,
    primary key (tenant_id, paper_id)
) strict;

-- The VIN that the car of a case has today, if the case was replaced because its VIN was mistyped.
create table corrected_vins (
    tenant_id text not null,
    case_id blob not null,
    exporter text not null,
    vin text not null,
    primary key (tenant_id, case_id)
) strict;

create index corrected_vins_by_vin on corrected_vins (tenant_id, vin);
