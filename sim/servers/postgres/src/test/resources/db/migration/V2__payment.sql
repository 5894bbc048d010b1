create table payment (id uuid primary key default gen_random_uuid(), request text not null, paid_at timestamptz default now());
