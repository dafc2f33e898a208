#!/bin/bash
kubectl create deployment shop --image=nginx --replicas=0
sleep 2
touch /tmp/ready
