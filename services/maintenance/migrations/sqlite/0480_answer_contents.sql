-- Names what an answer says, so that a repeated one is known as such. Null in the rows of version 0.7.0 and earlier.
alter table answers add column content_id text;
