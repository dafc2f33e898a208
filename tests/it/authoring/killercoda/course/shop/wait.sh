until [ -f /tmp/ready ]; do sleep 1; done
SHOP=shop
echo Ready for you
