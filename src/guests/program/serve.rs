//! A catalogue program as an HTTP server: routing, responses, latency and queueing.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::{HttpRequest, HttpResponse, RAW_TCP, SocketId};
use podlab_machine::fs::Errno;
use podlab_machine::guest::{GuestContext, write_line};
use podlab_machine::http;
use podlab_machine::image::spec::{ListenSpec, RouteSpec, Template, parse_duration};
use podlab_machine::image::stand_in;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use super::template::Scope;
use super::{Program, scripts};

const FILE_LATENCY: SimDuration = SimDuration::from_millis(1);
const NGINX_NOT_FOUND: &str = "<html>\r\n<head><title>404 Not Found</title></head>\r\n<body>\r\n<center><h1>404 Not Found</h1></center>\r\n<hr><center>nginx</center>\r\n</body>\r\n</html>\r\n";

impl Program {
    /// Returns the response and its latency. `None` if the program responds later or never.
    pub fn serve(
        &mut self,
        host: HostPid,
        socket: SocketId,
        request: &HttpRequest,
        kernel: &mut Kernel<'_>,
    ) -> Option<(HttpResponse, SimDuration)> {
        if self.data.is_some() {
            return self.forward_to_data_server(host, socket, request, kernel);
        }
        if self.builtin.is_some() {
            return self.forward_to_builtin(host, socket, request, kernel);
        }

        let spec = Arc::clone(&self.spec);
        let mut described = spec.listen.iter();
        let described =
            described.find(|it| self.resolve_port(&it.port, host, kernel) == Some(request.port));
        // Any other port has been opened for it, because the real program may listen there.
        let listen = match described {
            Some(listen) => listen,
            None => &stand_in::listener(&kernel.container_of(host)?.config.image, request.port),
        };
        let weight = self.count_request(request);
        let is_full = self.is_full_for_lack_of_cpu(listen, host, kernel);
        if !is_full {
            self.work_on(host, socket, request, kernel);
        }

        // A web server refuses what is not HTTP. A bare TCP server takes anything and says nothing.
        if *request.method == *RAW_TCP {
            let is_web = !listen.routes.is_empty()
                || listen.document_root.is_some()
                || listen.admission.is_some();
            let response = if is_web { http::bad_request() } else { HttpResponse::text(200, "") };
            return Some((response, FILE_LATENCY));
        }

        let scope = Scope::for_process(host, kernel).with_request(request, self.requests);
        let (path, _) = http::split_target(&request.path);
        let route = listen.routes.iter().find(|route| matches(route, path, &request.method));
        let route = route.filter(|_| !stand_in::is_review(listen, &request.body));

        // The API of a Prometheus comes before the routes of its image.
        let api_response =
            self.monitor().and_then(|monitor| monitor.handle_http(&request.path, kernel.now));
        let (mut response, mut latency) = match (api_response, route, &listen.admission) {
            (Some((status, body)), ..) => (HttpResponse::text(status, body), FILE_LATENCY),
            (_, Some(route), _) if self.hangs(route, &scope, kernel) => return None,
            (_, Some(route), _) => self.route_response(route, &scope, kernel),
            (_, None, Some(rules)) if *request.method == *"POST" => {
                self.handle_admission_review(&scope.expand(rules), request, host, kernel)?
            }
            (_, None, _) => (serve_file(listen, &scope, host, path, kernel), FILE_LATENCY),
        };

        if !is_full && let Some(total) = self.enqueue(listen, &scope, latency, weight, kernel.now) {
            latency = total;
        } else {
            response = HttpResponse::text(503, "the queue is full\n");
            latency = FILE_LATENCY;
        }

        if let Some(limit) = number(listen.keepalive_requests.as_ref(), &scope)
            && closes_connection(self.requests, limit)
        {
            response.headers.push(("Connection".to_owned(), "close".to_owned()));
        }

        self.count_response(response.status, latency, weight);
        if let Some(template) = &spec.request_log {
            let line = scope.with_status(response.status).expand(template);
            write_line(host, 1, &line, kernel);
        }

        // The request has changed its memory, which the next step charges.
        kernel.sandbox.make_ready(host);
        let script = route.and_then(|route| scripts::named_in(&route.body));
        if let Some(path) = script.filter(|_| response.status == 200) {
            self.scripts.queue(path, socket, request, response.headers);
            return None;
        }
        if stand_in::is_program(&spec) && self.calls.are_needed_for(request, host, kernel) {
            self.calls.queue(socket, response, kernel.now);
            return None;
        }
        Some((response, latency))
    }

    /// Returns how many requests this one stands for.
    pub(super) fn count_request(&mut self, request: &HttpRequest) -> u64 {
        let weight = u64::from(request.weight.max(1));
        self.requests += weight;
        self.in_flight += 1;
        weight
    }

    pub(super) fn count_response(&mut self, status: u16, latency: SimDuration, weight: u64) {
        *self.responses_by_status.entry(status).or_default() += weight;
        // The request's CPU time is spread over its latency, most of which is waiting.
        let cost = self.counted_request_cost().as_micros() * weight;
        self.millicores_per_request = cost * 1_000 / latency.as_micros().max(cost).max(1);
    }

    /// Whether requests that wait for CPU take up all workers and the whole queue.
    fn is_full_for_lack_of_cpu(
        &self,
        listen: &ListenSpec,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> bool {
        let held = self.requests_held(host, kernel);
        let places = || {
            let scope = Scope::for_process(host, kernel);
            let capacity = number(listen.capacity.as_ref(), &scope).filter(|it| *it > 0)?;
            Some(capacity.saturating_add(number(listen.queue.as_ref(), &scope)?))
        };
        held > 0 && places().is_some_and(|places| held >= places)
    }

    /// Returns the latency including the time in the queue, or `None` if the queue is full.
    fn enqueue(
        &mut self,
        listen: &ListenSpec,
        scope: &Scope,
        latency: SimDuration,
        weight: u64,
        now: SimTime,
    ) -> Option<SimDuration> {
        let Some(capacity @ 1..) = number(listen.capacity.as_ref(), scope) else {
            return Some(latency);
        };
        let queue_limit = number(listen.queue.as_ref(), scope);

        // With `capacity` workers, each busy for `latency`, one request completes per interval.
        let service_interval = latency / capacity;
        let start = self.busy_until.max(now);
        let wait = start.since(now).saturating_sub(service_interval * (capacity - 1));
        if queue_limit.is_some_and(|queue_limit| wait > service_interval * queue_limit) {
            return None;
        }
        self.busy_until = start + service_interval * weight;
        Some(wait + latency)
    }

    pub(crate) fn finish_request(&mut self) {
        self.in_flight = self.in_flight.saturating_sub(1);
    }

    /// Whether the route's `hangsAfter` has passed.
    fn hangs(&self, route: &RouteSpec, scope: &Scope, kernel: &Kernel<'_>) -> bool {
        let after = route.hangs_after.as_ref().and_then(|after| duration(after, scope));
        after.is_some_and(|after| self.age(kernel.now) >= after)
    }

    fn route_response(
        &mut self,
        route: &RouteSpec,
        scope: &Scope,
        kernel: &Kernel<'_>,
    ) -> (HttpResponse, SimDuration) {
        let age = self.age(kernel.now);
        let is_early = duration(&route.ready_after, scope).is_some_and(|after| age < after);
        let is_unready = route.when_ready && !self.is_ready;
        let fails_after = route.fails_after.as_ref().and_then(|after| duration(after, scope));
        let is_broken = fails_after.is_some_and(|after| age >= after);

        self.leaked_bytes += route.leaks.0;
        let status = if is_early {
            503
        } else if is_broken || is_unready {
            500
        } else {
            scope.expand(&route.status.0).parse().unwrap_or(200)
        };
        let body = match status {
            503 if is_early => "not ready\n".to_owned(),
            500 if is_unready => {
                "[-]metric-storage-ready failed: reason withheld\nreadyz check failed\n".to_owned()
            }
            500 if is_broken => "broken\n".to_owned(),
            _ => scope.expand(&route.body),
        };

        if let Some(code) = route.exit {
            self.exit_after_response(code, kernel.now);
        }

        let headers =
            route.headers.iter().map(|(name, value)| (name.clone(), scope.expand(value))).collect();
        let latency = duration(&route.latency, scope).unwrap_or(SimDuration::ZERO);
        (HttpResponse::plain(status, headers, body.into_bytes().into()), latency)
    }
}

fn matches(route: &RouteSpec, path: &str, method: &str) -> bool {
    let is_path = match route.path.strip_suffix('*') {
        Some(prefix) => path.starts_with(prefix),
        None => path == route.path,
    };
    is_path && route.method.as_ref().is_none_or(|wanted| wanted == method)
}

fn number(template: Option<&Template>, scope: &Scope) -> Option<u64> {
    scope.expand(&template?.0).parse().ok()
}

fn duration(Template(text): &Template, scope: &Scope) -> Option<SimDuration> {
    parse_duration(&scope.expand(text))
}

/// Whether this response closes its keep-alive connection. Connections are not tracked: one
/// response in `limit` closes, and the count is hashed so that round-robin clients do not always
/// lose the same connection.
fn closes_connection(requests: u64, limit: u64) -> bool {
    let mixed = requests.wrapping_mul(0x9e37_79b9_7f4a_7c15);
    limit > 0 && (mixed ^ mixed >> 32).is_multiple_of(limit)
}

/// A file below the document root, or 404.
fn serve_file(
    listen: &ListenSpec,
    scope: &Scope,
    host: HostPid,
    file: &str,
    kernel: &mut Kernel<'_>,
) -> HttpResponse {
    let Some(Template(root)) = &listen.document_root else {
        return HttpResponse::text(404, "404 page not found\n");
    };

    let index = if file.ends_with('/') { "index.html" } else { "" };
    let ctx = &mut GuestContext::new(host, kernel);
    let root = ctx.absolute_path(&scope.expand(root));
    match ctx.read(&format!("{root}/{file}{index}")) {
        Ok(bytes) => HttpResponse::text(200, &*bytes),
        Err(Errno::TooLong) => HttpResponse::text(500, "500 Internal Server Error\n"),
        Err(_) => HttpResponse::text(404, listen.not_found.as_deref().unwrap_or(NGINX_NOT_FOUND)),
    }
}
