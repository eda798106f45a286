package main

import (
	"database/sql"
	"fmt"
	"log"
	"os"

	_ "github.com/go-sql-driver/mysql"
	_ "github.com/jackc/pgx/v5/stdlib"
)

func must[Value any](value Value, err error) Value {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func entry(key string) string {
	return string(must(os.ReadFile(os.Getenv("BINDING") + "/" + key)))
}

func main() {
	driver, key := "pgx", "base-uri"
	if entry("type") == "mysql" {
		driver, key = "mysql", "go-dsn"
	}
	rows := must(must(sql.Open(driver, entry(key))).Query("SELECT name FROM records"))
	for name := ""; rows.Next(); {
		must(name, rows.Scan(&name))
		fmt.Print(name, " ")
	}
}
