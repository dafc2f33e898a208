name: photos
title: {en: Photos, zh-Hant: 相簿, zh-Hans: 相册}
about:
  en: >-
    `gallery` is built from a Dockerfile, and saves uploads on a volume. It asks `thumbnails` for previews. The
    namespace enforces the Pod Security level `restricted`.
  zh-Hant: '`gallery` 由 Dockerfile 建置，把上傳的檔案存在磁碟區上，並向 `thumbnails` 索取預覽圖。命名空間強制執行 Pod Security 的 `restricted` 等級。'
  zh-Hans: '`gallery` 由 Dockerfile 构建，把上传的文件存在卷上，并向 `thumbnails` 索取预览图。命名空间强制执行 Pod Security 的 `restricted` 级别。'
needs: [admission, registry, init-container, storage-class, liveness, resources]
topics: [config, images, network, nodes, probes, resources, security, storage]
cluster:
  dns: {names: {photos.example: 10.0.1.1}}
journeys:
- name: upload
  url: http://photos.example:30070/upload
  complaint: {en: I cannot upload my photos., zh-Hant: 我的照片上傳不了。, zh-Hans: 我的照片上传不了。}
- name: preview
  url: http://photos.example:30070/preview
  complaint: {en: The previews of my photos do not load., zh-Hant: 照片的預覽圖載入不了。, zh-Hans: 照片的预览图加载不了。}
files:
  deploy.sh: |
    #!/bin/sh
    set -e
    cd ~/photos
    docker build --quiet --tag registry.lab.example/photos/gallery:stable gallery
    docker push --quiet registry.lab.example/photos/gallery:stable
    kubectl apply -f manifests
  gallery/Dockerfile: |
    FROM registry.lab.example/platform/runtime:3
    COPY --chmod=755 start.sh /app/start.sh
    COPY --chmod=755 handle.sh /app/handle.sh
    COPY theme.css /app/theme.css
    ENV PORT=8080
    ENV UPLOADS=/var/lib/photos
    USER 1000
    CMD ["/app/start.sh"]
  gallery/theme.css: |
    body { background: black; }
  gallery/start.sh: |
    #!/bin/sh
    set -e
    : "${UPLOADS:?is not set}"
    cat /app/theme.css /etc/gallery/sizes.txt > /tmp/bundle
    exec serve "${PORT:-3000}" /app/handle.sh
  gallery/handle.sh: |
    #!/bin/sh
    . /usr/local/lib/http.sh
    case $path in
    /healthz) reply '200 OK' ok ;;
    /upload) problem=$(touch "$UPLOADS/latest.jpg" 2>&1) || fail $problem; reply '200 OK' saved ;;
    /preview)
      key=$(cat /etc/keys/signing-key 2>&1) || fail $key
      image=$(call "$THUMBNAILS_URL") || fail "thumbnails: $image"
      reply '200 OK' "$image" ;;
    *) reply '404 Not Found' 'not found' ;;
    esac
  manifests/00-namespace.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata:
      name: photos
      labels:
        pod-security.kubernetes.io/enforce: restricted
  manifests/gallery.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: gallery
      namespace: photos
    data:
      sizes.txt: 200 800 1600
      thumbnails-url: http://thumbnails:8080/small.jpg
    ---
    apiVersion: v1
    kind: Secret
    metadata:
      name: gallery-keys
      namespace: photos
    stringData:
      signing-key: quiet-river-29
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: uploads
      namespace: photos
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 5Gi
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: gallery
      namespace: photos
    spec:
      replicas: 1
      strategy:
        type: Recreate
      selector:
        matchLabels:
          app: gallery
      template:
        metadata:
          labels:
            app: gallery
        spec:
          securityContext:
            runAsNonRoot: true
            fsGroup: 1000
            seccompProfile:
              type: RuntimeDefault
          initContainers:
          - name: wait-for-thumbnails
            image: busybox:1.37
            command:
            - sh
            - -c
            - until nc -z -w 2 thumbnails 8080; do echo waiting for thumbnails; sleep 2; done
            securityContext:
              runAsUser: 1000
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
          containers:
          - name: gallery
            image: registry.lab.example/photos/gallery:stable
            imagePullPolicy: Always
            env:
            - name: THUMBNAILS_URL
              valueFrom:
                configMapKeyRef:
                  name: gallery
                  key: thumbnails-url
            securityContext:
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities:
                drop:
                - ALL
            readinessProbe:
              httpGet:
                path: /healthz
                port: 8080
              periodSeconds: 5
            resources:
              requests:
                cpu: 200m
              limits:
                memory: 192Mi
            volumeMounts:
            - name: uploads
              mountPath: /var/lib/photos
              readOnly: false
            - name: scratch
              mountPath: /tmp
            - name: settings
              mountPath: /etc/gallery
            - name: keys
              mountPath: /etc/keys
          volumes:
          - name: uploads
            persistentVolumeClaim:
              claimName: uploads
          - name: scratch
            emptyDir: {}
          - name: settings
            configMap:
              name: gallery
          - name: keys
            secret:
              secretName: gallery-keys
              defaultMode: 0440
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: gallery
      namespace: photos
    spec:
      type: NodePort
      selector:
        app: gallery
      ports:
      - port: 80
        targetPort: 8080
        nodePort: 30070
  manifests/thumbnails.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: thumbnails
      namespace: photos
    data:
      small.jpg: a small picture
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: thumbnails
      namespace: photos
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: thumbnails
      template:
        metadata:
          labels:
            app: thumbnails
        spec:
          securityContext:
            runAsNonRoot: true
            seccompProfile:
              type: RuntimeDefault
          containers:
          - name: nginx
            image: nginxinc/nginx-unprivileged:1.27
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
            livenessProbe:
              httpGet:
                path: /small.jpg
                port: 8080
              periodSeconds: 5
            volumeMounts:
            - name: pictures
              mountPath: /usr/share/nginx/html
          volumes:
          - name: pictures
            configMap:
              name: thumbnails
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: thumbnails
      namespace: photos
    spec:
      selector:
        app: thumbnails
      ports:
      - port: 8080
