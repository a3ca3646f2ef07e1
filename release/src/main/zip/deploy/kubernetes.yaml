# Two nodes of Restante on your MariaDB. docs/operations/kubernetes.md has the steps, and says what was tested.
# Set the image and RESTANTE_DB_URL. The Secret "restante" must exist.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: restante
spec:
  replicas: 2
  # With the default, no pod is deleted or replaced while one is not ready, as all are without their database.
  podManagementPolicy: Parallel
  serviceName: restante-nodes
  selector:
    matchLabels:
      app.kubernetes.io/name: restante
  template:
    metadata:
      labels:
        app.kubernetes.io/name: restante
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # 10 seconds of preStop, and 60 after which the launcher kills a node that has not stopped.
      terminationGracePeriodSeconds: 80
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: restante
      containers:
        - name: restante
          image: restante
          command: [/opt/restante/bin/restante, run]
          env:
            - name: RESTANTE_NODE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - {name: RESTANTE_DB_URL, value: "jdbc:mariadb://mariadb:3306/restante"}
            - {name: RESTANTE_DB_USER, value: restante}
            - {name: RESTANTE_DB_PASSWORD_FILE, value: /etc/restante/db-password}
            - {name: RESTANTE_ADMIN_TOKEN_FILE, value: /etc/restante/admin-token}
            - {name: RESTANTE_KEYS_FILE, value: /etc/restante/keys.json}
            - {name: RESTANTE_DATA_DIR, value: /var/lib/restante}
            - {name: RESTANTE_BIND_ADDRESS, value: 0.0.0.0}
            - {name: RESTANTE_METRICS_PORT, value: "9404"}
            - {name: RESTANTE_LOG_FORMAT, value: json}
            - {name: RESTANTE_WILDFLY_LOG_LEVEL, value: WARN}
          ports:
            - {name: http, containerPort: 8080}
            - {name: metrics, containerPort: 9404}
          # A node is live while it waits for its database or migrates, so neither leads to a restart.
          startupProbe:
            httpGet: {path: /restante/health/live, port: http}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 144
          livenessProbe:
            httpGet: {path: /restante/health/live, port: http}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 9
          readinessProbe:
            httpGet: {path: /restante/health/ready, port: http}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 2
          lifecycle:
            # Services drop a pod some seconds after its stop has begun. It serves until then.
            preStop:
              exec:
                command: [sleep, "10"]
          resources:
            requests: {cpu: "1", memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: data, mountPath: /var/lib/restante}
            - {name: secrets, mountPath: /etc/restante, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: secrets
          secret:
            secretName: restante
            # 0440
            defaultMode: 288
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 2Gi}
---
apiVersion: v1
kind: Service
metadata:
  name: restante
spec:
  selector:
    app.kubernetes.io/name: restante
  ports:
    - {name: http, port: 8080, targetPort: http}
---
# Has an address for each node, also for one that is not ready, so that Prometheus sees it.
apiVersion: v1
kind: Service
metadata:
  name: restante-nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: restante
  ports:
    - {name: metrics, port: 9404, targetPort: metrics}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: restante
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: restante
