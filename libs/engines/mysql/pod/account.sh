# shellcheck shell=sh
# Sets $account_sql, which creates Quorate's account or resets it.

account_sql="CREATE USER IF NOT EXISTS quorate@'%' IDENTIFIED BY '$MEMBERS_PASSWORD';
ALTER USER quorate@'%' IDENTIFIED BY '$MEMBERS_PASSWORD' PASSWORD EXPIRE NEVER ACCOUNT UNLOCK;
GRANT ALL ON *.* TO quorate@'%' WITH GRANT OPTION;"
