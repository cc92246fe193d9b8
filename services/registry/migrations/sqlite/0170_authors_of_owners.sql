-- Who entered the owner. The vault keeps each author's entry about a person apart. Null in rows of 0.7.0 and earlier.
alter table owners add column author text;
