echo not yet
exit 3
