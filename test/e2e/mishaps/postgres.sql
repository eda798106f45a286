-- One of each kind of object that a major upgrade carries. What it refuses by name is in the test.
CREATE TABLESPACE "Ablage ü" LOCATION '/data/table space';
CREATE ROLE "Rôle with ""quotes""" LOGIN CONNECTION LIMIT 7 PASSWORD 'secret';
CREATE ROLE readers;
GRANT readers TO "Rôle with ""quotes""" WITH ADMIN OPTION;
ALTER ROLE readers SET work_mem = '7MB';
CREATE DATABASE "données 数据 'x'" OWNER readers TABLESPACE "Ablage ü";
ALTER DATABASE "données 数据 'x'" SET timezone = 'Asia/Tokyo';
\connect "dbname='données 数据 \'x\''"
CREATE SCHEMA "Ünï; --";
SET search_path = "Ünï; --";
CREATE EXTENSION citext;
CREATE TYPE mood AS ENUM ('triste', '嬉しい');
CREATE TYPE pair AS (a int, b text);
CREATE TYPE span AS RANGE (subtype = float8);
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE COLLATION plain FROM "C";
CREATE SEQUENCE down INCREMENT -2 START -5;
CREATE TABLE a_name_of_exactly_sixty_three_characters_which_is_the_most_xxxx (
  id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, "naïve ""col""" citext COLLATE plain, feeling mood, both_ pair, during span,
  amount positive, twice int GENERATED ALWAYS AS (amount * 2) STORED, raw bytea, doc jsonb, list int[],
  EXCLUDE USING gist (during WITH &&)
) TABLESPACE pg_default;
INSERT INTO a_name_of_exactly_sixty_three_characters_which_is_the_most_xxxx ("naïve ""col""", feeling, both_, during, amount, raw, doc, list)
  VALUES (E'tab\t line\n \\ 🐘', '嬉しい', (1, 'ü'), '[1,2)', 21, '\x00ff', '{"k": [null]}', '{{1,NULL}}');
CREATE TABLE parted (id int PRIMARY KEY, note text) PARTITION BY RANGE (id);
CREATE TABLE parted_low PARTITION OF parted FOR VALUES FROM (0) TO (10);
CREATE TABLE parted_rest PARTITION OF parted DEFAULT;
INSERT INTO parted SELECT n, repeat(md5(n::text), 500) FROM generate_series(1, 20) AS n;
CREATE TABLE parent (id int PRIMARY KEY REFERENCES parted DEFERRABLE);
CREATE TABLE child (PRIMARY KEY (id)) INHERITS (parent);
INSERT INTO child VALUES (1);
CREATE INDEX ON parted (left(note, 8)) WHERE id > 3;
CREATE STATISTICS both_columns ON id, note FROM parted_low;
CREATE VIEW "vüe" WITH (security_barrier) AS SELECT id FROM parted;
CREATE FUNCTION same() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
CREATE TRIGGER kept BEFORE INSERT ON parent FOR EACH ROW EXECUTE FUNCTION same();
CREATE FUNCTION noted() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN END';
CREATE EVENT TRIGGER noted ON sql_drop EXECUTE FUNCTION noted();
CREATE PROCEDURE nothing() LANGUAGE sql AS 'SELECT 1';
CREATE AGGREGATE total (int) (sfunc = int4pl, stype = int);
CREATE OPERATOR === (function = int4eq, leftarg = int, rightarg = int);
CREATE CAST (mood AS text) WITH INOUT;
CREATE RULE quiet AS ON DELETE TO "vüe" DO INSTEAD NOTHING;
CREATE TEXT SEARCH CONFIGURATION words (COPY = simple);
CREATE FOREIGN DATA WRAPPER nowhere;
CREATE SERVER far FOREIGN DATA WRAPPER nowhere;
CREATE USER MAPPING FOR readers SERVER far;
CREATE FOREIGN TABLE distant (id int) SERVER far;
CREATE PUBLICATION outgoing FOR TABLE parent;
ALTER TABLE parent ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON parent TO readers USING (id = 1);
GRANT SELECT (id) ON parted TO readers;
ALTER DEFAULT PRIVILEGES FOR ROLE readers GRANT SELECT ON TABLES TO PUBLIC;
COMMENT ON TABLE parted IS 'geteilt ✂';
-- After nextval(), WAL has the sequence 32 values ahead, and so has each copy.
SELECT setval('a_name_of_exactly_sixty_three_characters_which_is_the_mo_id_seq', 1);
