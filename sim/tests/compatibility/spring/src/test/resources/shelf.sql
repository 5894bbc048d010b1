create table loan (reader text primary key);
create table shelf as select 10 as copies;
