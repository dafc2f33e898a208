# The charts that podlab's helm can download. All are podlab's own, also those at Bitnami's address: they have the names
# that courses use, and not Bitnami's templates or images.
#
# A chart has the files of common/ and of the folder that `kind` names. `fill` says what takes the place of each <blank>
# in them. `versions` gives the appVersion, which is the tag of the image, for each version of the chart.
# scaffold/ is what `helm create` writes.

- name: hello
  description: A web server that answers with a message
  at: [https://charts.podlab.example]
  kind: server
  versions: {1.0.0: "1", 1.1.0: "2", 2.0.0: "3"}
  fill: {chart: hello, image: podlab/web, port: "8080", root: /site, portName: http, servicePort: "80"}

- name: nginx
  description: The web server nginx
  at: &both [https://charts.podlab.example, https://charts.bitnami.com/bitnami]
  kind: server
  versions: {15.0.0: "1.25", 18.0.0: "1.27", 21.0.0: "1.28"}
  fill: {chart: nginx, image: nginx, port: "80", root: /usr/share/nginx/html, portName: http, servicePort: "80"}

- name: apache
  description: The web server of Apache
  at: *both
  kind: server
  versions: {9.0.0: 2.4.52, 11.0.0: 2.4.62}
  fill: {chart: apache, image: httpd, port: "80", root: /usr/local/apache2/htdocs, portName: http, servicePort: "80"}

- name: node
  description: A small web application, in place of one in Node.js
  at: *both
  kind: server
  versions: {19.0.0: "1", 19.1.0: "2"}
  fill: {chart: node, image: podlab/web, port: "8080", root: /site, portName: http, servicePort: "80"}

- name: redis
  description: The key-value store Redis, with a password
  at: *both
  kind: database
  versions: {19.0.0: "7.2", 20.0.0: "7.4"}
  fill: {chart: redis, image: redis, root: /data, portName: redis, servicePort: "6379", user: the default user,
    passwordVariable: REDISCLI_AUTH, args: '[redis-server, --requirepass, "$(REDISCLI_AUTH)"]'}

- name: postgresql
  description: The database PostgreSQL
  at: *both
  kind: database
  versions: {15.0.0: "16", 16.0.0: "17"}
  fill: {chart: postgresql, image: postgres, root: /var/lib/postgresql/data, portName: postgresql, servicePort: "5432",
    user: the user postgres, passwordVariable: POSTGRES_PASSWORD, args: "[postgres]"}

- name: mysql
  description: The database MySQL
  at: *both
  kind: database
  versions: {9.0.0: "8.0", 12.0.0: "8.4"}
  fill: {chart: mysql, image: mysql, root: /var/lib/mysql, portName: mysql, servicePort: "3306", user: the user root,
    passwordVariable: MYSQL_ROOT_PASSWORD, args: "[mysqld]"}
