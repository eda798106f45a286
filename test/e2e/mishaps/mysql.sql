SET NAMES utf8mb4;
SET GLOBAL log_bin_trust_function_creators = 1;
CREATE TABLESPACE `Ablage ü`;
CREATE SPATIAL REFERENCE SYSTEM 900913 NAME 'our own' DEFINITION 'GEOGCS["Ours",DATUM["Ours",SPHEROID["WGS 84",6378137,298.257223563]],PRIMEM["Greenwich",0],UNIT["degree",0.017453292519943278],AXIS["Lat",NORTH],AXIS["Lon",EAST]]';
CREATE DATABASE `données 数据` CHARACTER SET latin1;
USE `données 数据`;
CREATE TABLE a_name_of_exactly_sixty_four_characters_which_is_the_most_xxxxxx (
  id SERIAL PRIMARY KEY, `naïve ``col``` TEXT CHARACTER SET utf8mb4, raw BLOB, bits BIT(9), doc JSON, mood ENUM('a', 'é'),
  at TIMESTAMP(6), place POINT NOT NULL SRID 900913, amount INT CONSTRAINT checked CHECK (amount > 0), twice INT AS (amount * 2) STORED,
  hidden INT INVISIBLE DEFAULT 7, FULLTEXT (`naïve ``col```), SPATIAL INDEX (place), INDEX ((amount + 1))
) TABLESPACE `Ablage ü` COMMENT 'geteilt';
INSERT INTO a_name_of_exactly_sixty_four_characters_which_is_the_most_xxxxxx (`naïve ``col```, raw, bits, doc, mood, at, place, amount)
  VALUES ('tab\t line\n \\ 🐬', 0x00ff, b'101', '{"k": [null]}', 'é', '2026-03-29 02:30:00.000001', ST_GeomFromText('POINT(1 2)', 900913), 21);
CREATE TABLE parted (id INT PRIMARY KEY) PARTITION BY HASH (id) PARTITIONS 3;
INSERT INTO parted VALUES (0), (1), (2);
CREATE TABLE tree (id INT PRIMARY KEY, parent INT, FOREIGN KEY (parent) REFERENCES tree (id) ON DELETE CASCADE);
INSERT INTO tree VALUES (2, NULL), (1, 2);
CREATE USER 'rôle''s'@'10.%' IDENTIFIED BY 'secret' WITH MAX_USER_CONNECTIONS 7;
CREATE ROLE readers;
GRANT SELECT (id) ON parted TO readers;
GRANT readers TO 'rôle''s'@'10.%' WITH ADMIN OPTION;
CREATE DEFINER = 'rôle''s'@'10.%' SQL SECURITY INVOKER VIEW `vüe` AS SELECT id FROM parted;
CREATE FUNCTION twice(i INT) RETURNS INT RETURN 2 * i;
CREATE PROCEDURE nothing() SELECT 1;
CREATE TRIGGER kept BEFORE INSERT ON tree FOR EACH ROW SET NEW.id = NEW.id;
CREATE EVENT rests ON SCHEDULE EVERY 1 HOUR STARTS '2030-01-01' DISABLE DO SELECT 1;
