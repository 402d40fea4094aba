# Moves both shop replicas to worker-2, where they were before you drained it.
kubectl apply -f shop.yaml
kubectl uncordon worker-2
kubectl cordon worker-1
kubectl rollout restart deployment/shop
kubectl rollout status deployment/shop --timeout=2m
sleep 10
kubectl uncordon worker-1
