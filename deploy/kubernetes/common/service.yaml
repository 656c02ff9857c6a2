# Point your Ingress or Gateway at this Service.
apiVersion: v1
kind: Service
metadata: { name: starling }
spec:
  selector: { app.kubernetes.io/component: gateway }
  ports: [{ name: http, port: 80, targetPort: http }]
