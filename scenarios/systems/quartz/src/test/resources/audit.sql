create table audit (fire_instance_id text);
