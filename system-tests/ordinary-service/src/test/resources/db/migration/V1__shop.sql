-- No key keeps a repetition from showing.
create table purchase (id varchar(100) primary key);
create table shipment (id varchar(36) primary key, purchase varchar(100) not null);
create table reservation (purchase varchar(100) not null);
create table job_run (token bigint not null);
