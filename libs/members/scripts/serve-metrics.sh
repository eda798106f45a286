#!/bin/sh
# Answers one HTTP request on stdin with what the URL in $1 returns. Nothing of the request is passed on.

read -r method path _
# Closing a socket with unread headers would reset the connection.
while read -r header && [ "${#header}" -gt 1 ]; do :; done
answer() { printf 'HTTP/1.1 %s\r\nContent-Type: text/plain; version=0.0.4\r\nConnection: close\r\n\r\n%s\n' "$1" "$2"; }
if [ "$method ${path%%\?*}" != 'GET /metrics' ]; then
  answer '404 Not Found' 'only GET /metrics is served'
elif metrics=$(busybox wget -q -Y off -O - "$1" 2>/dev/null); then
  answer '200 OK' "$metrics"
else
  answer '503 Service Unavailable' 'the exporter does not answer'
fi
