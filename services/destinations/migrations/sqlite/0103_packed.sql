-- The facts, packed; null where the text beside them holds the facts.
alter table decisions add column packed blob;
