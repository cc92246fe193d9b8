-- The notes of the journal, packed; null where the case's record holds them.
alter table cases add column journal_packed bytea;
-- The number of the row of `case_steps` that holds the decision; null where this row holds it.
alter table case_decisions add column step bigint;
-- The batch, packed; null where the text beside it is the batch.
alter table licence_batches add column packed bytea;
