# shellcheck shell=sh
# Sets $account_sql, which creates Quorate's account or resets it. During a rotation the account has two passwords.

second=${NEXT_MEMBERS_PASSWORD-}${PREVIOUS_MEMBERS_PASSWORD-}
account_sql="CREATE USER IF NOT EXISTS quorate@'%' IDENTIFIED BY '$MEMBERS_PASSWORD';
ALTER USER quorate@'%' IDENTIFIED BY '${second:-$MEMBERS_PASSWORD}' PASSWORD EXPIRE NEVER ACCOUNT UNLOCK;
$([ -z "$second" ] || echo "ALTER USER quorate@'%' IDENTIFIED BY '$MEMBERS_PASSWORD' RETAIN CURRENT PASSWORD;")
GRANT ALL ON *.* TO quorate@'%' WITH GRANT OPTION;"
