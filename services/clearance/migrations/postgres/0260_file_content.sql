-- 'blank' or 'own_print' for a file that documents nothing; empty for any other, and for files of earlier releases.
alter table document_files add column content text not null default '';
