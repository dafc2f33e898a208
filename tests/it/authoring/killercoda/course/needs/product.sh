istioctl analyze 2> /dev/null
