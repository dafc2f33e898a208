#!/bin/sh
# Runs the named targets, or all, each for a million inputs or five minutes. Stops at the first finding.
set -eu
cd "$(dirname "$0")/.."

for target in ${*:-$(cargo fuzz list)}; do
  # Short inputs run faster, and a parser's mistakes rarely need long ones.
  case $target in
    cron | quantity | sed | selector) bytes=40 ;;
    attempt | class | protobuf) bytes=500 ;;
    *) bytes=100 ;;
  esac

  cargo fuzz run --dev --sanitizer none "$target" -- -runs=1000000 -max_total_time=300 -timeout=10 -max_len=$bytes
done
