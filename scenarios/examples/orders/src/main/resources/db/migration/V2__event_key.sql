-- Version 1 still inserts rows during the upgrade, so the column must be optional.
alter table outbox add column product text;
