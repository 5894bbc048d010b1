create table product (id text primary key, price integer not null, stock integer not null);
create table orders (id text primary key, product text not null references product, price integer not null, paid boolean not null);
create table charge (id bigserial primary key, order_id text not null references orders, amount integer not null);
create table invoice (id bigserial primary key, order_id text not null references orders, document text not null);
create table outbox (order_id text not null);
create table fence (job text primary key, token bigint not null);

insert into product values ('book', 20, 1000);
insert into fence values ('invoicing', 0);
