//! `podlab classroom`: serves a class.

use std::io::{self, IsTerminal, Write};
use std::net::{IpAddr, Ipv4Addr, SocketAddr, UdpSocket};
use std::path::PathBuf;
use std::process::Command;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};
use tokio::net::{TcpListener, TcpSocket};

use podlab_class_server::client::{Address, DEFAULT_PORT};
use podlab_class_server::database::{Location, Target};
use podlab_class_server::replica::{
    LogWriter, Replica, commit_at_start, read_or_begin, stored_classes,
};
use podlab_class_server::secret::{CODE_LENGTH, SECRET_LENGTH, random_code};
use podlab_class_server::server::{Options, Server};
use podlab_class_server::{links, now, pages, tls};
use podlab_classroom::arrangements::Arrangements;
use podlab_classroom::class::{Class, Settings};
use podlab_classroom::course::ClassCourse;
use podlab_classroom::event::Event;
use podlab_classroom::handout::ClassLesson;
use podlab_classroom::programme::Pace;
use podlab_classroom::protocol::{PODLAB_VERSION, grouped};
use podlab_classroom::schedule::{Schedule, Term};
use podlab_engine::SimDuration;
use podlab_scenario::{Language, Size, catalog};
use podlab_session::grade::Grade;
use podlab_wire::http_server;
use podlab_wire::site::Site;

use super::course::{self, Course, CourseOptions};
use super::{old_classes, restart};
use crate::failure::Failure;
use crate::grade::Grader;
use crate::serve::{reachable, termination_signal};
use crate::sharing::SharingOptions;
use crate::{environment, files, programme, sources, threads, web};

const NO_SITE: &str = "\
Only terminals can join: this podlab was built without the web app.
To build the web app, run this in podlab's source folder and restart the class.
It requires Node 26 and Python 3, and takes about ten minutes:";
/// `web/build.mjs` writes it into a site.
const SITE_VERSION_FILE: &str = "podlab-version.txt";
/// After a restart all seats connect at once.
const BACKLOG: u32 = 8192;
pub(crate) const DEFAULT_DURATION: SimDuration = SimDuration::from_secs(12 * 3_600);

/// The options that would have no effect beside `--delete`.
const SERVING_OPTIONS: [&str; 15] = [
    "lessons",
    "listen",
    "url",
    "tls_cert",
    "behind_proxy",
    "class",
    "seats",
    "own_pace",
    "pass_mark",
    "duration",
    "keep",
    "roster",
    "weight",
    "remove",
    "only",
];

#[derive(Debug, clap::Args)]
pub(crate) struct Classroom {
    /// The lessons to teach: built-in lessons, files or folders [default: the class's current
    /// lessons, or all built-in lessons for a new class].
    #[arg(value_name = "LESSON")]
    pub lessons: Vec<String>,
    #[command(flatten)]
    pub fetch: crate::args::FetchOptions,
    #[command(flatten)]
    pub sharing: SharingOptions,
    /// The address to listen on. Use 0.0.0.0 to let other computers join. The default port is 7636.
    #[arg(long, value_name = "ADDRESS[:PORT]", default_value = "127.0.0.1", value_parser = listen_address)]
    pub listen: SocketAddr,
    /// The URL that participants open, if it differs from the --listen address.
    #[arg(long, value_parser = Address::parse)]
    pub url: Option<Address>,
    /// A certificate chain in PEM format [default: a self-signed certificate].
    #[arg(long, value_name = "FILE")]
    pub tls_cert: Option<PathBuf>,
    /// The certificate's private key, if it is in a separate file.
    #[arg(long, value_name = "FILE", requires = "tls_cert")]
    pub tls_key: Option<PathBuf>,
    /// Serve plain HTTP behind a proxy that terminates TLS, and trust its X-Forwarded-For header.
    #[arg(long, conflicts_with = "tls_cert")]
    pub behind_proxy: bool,
    /// A SQLite file, or a PostgreSQL database that several servers can share: postgres://… or
    /// "host=… dbname=…" [default: classroom.db in podlab's data folder].
    #[arg(long, value_name = "FILE|URL", env = "PODLAB_DATABASE", hide_env_values = true)]
    pub database: Option<String>,
    /// The name of the class in the database. If the class already exists, it is resumed.
    #[arg(long, value_name = "NAME", default_value = "default")]
    pub class: String,
    /// The maximum number of participants.
    #[arg(long, default_value_t = 200, value_parser = clap::value_parser!(u16).range(1..=10_000))]
    pub seats: u16,
    /// Let participants work through the lessons at their own pace. For homework, combine this with
    /// --duration 7d.
    #[arg(long)]
    pub own_pace: bool,
    /// The percentage of all lesson points required to pass. An exam has its own pass mark
    /// [default: 66].
    #[arg(long, value_name = "PERCENT", value_parser = clap::value_parser!(u32).range(0..=100))]
    pub pass_mark: Option<u32>,
    /// How long the class lasts from its first start, such as 90m, 12h or 7d. A longer duration
    /// extends or reopens an existing class [default: 12h].
    #[arg(long, value_parser = days_or_duration)]
    pub duration: Option<SimDuration>,
    /// Delete the class, with its names, inputs and grades, this long after it ends, such as 30d
    /// [default: forever].
    #[arg(long, value_name = "DURATION|forever", value_parser = Keep::parse)]
    pub keep: Option<Keep>,
    /// Permanently delete a class that has ended, with its names, inputs and grades, and exit.
    #[arg(long, value_name = "NAME", conflicts_with_all = SERVING_OPTIONS)]
    pub delete: Option<String>,
    /// The folder that contains the web app [default: the one bundled with podlab].
    #[arg(long, value_name = "FOLDER", env = "PODLAB_SITE")]
    pub site: Option<PathBuf>,
    #[command(flatten)]
    pub course: CourseOptions,
}

/// How long a class is stored after it has ended.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Keep {
    For(SimDuration),
    Forever,
}

impl Keep {
    fn parse(text: &str) -> Result<Self, String> {
        if text == "forever" {
            return Ok(Self::Forever);
        }
        days_or_duration(text).map(Self::For).map_err(|error| format!("{error}, or forever"))
    }
}

impl Classroom {
    /// With the defaults, which are only for a new class.
    pub(super) fn term(&self) -> Term {
        Term {
            duration_seconds: self.duration.unwrap_or(DEFAULT_DURATION).as_secs(),
            keep_seconds: match self.keep {
                Some(Keep::For(span)) => Some(span.as_secs()),
                Some(Keep::Forever) | None => None,
            },
        }
    }
}

pub(crate) fn listen_address(text: &str) -> Result<SocketAddr, String> {
    if let Ok(address) = text.parse::<IpAddr>() {
        return Ok(SocketAddr::new(address, DEFAULT_PORT));
    }
    text.parse().map_err(|_| "expected an address such as 0.0.0.0 or 0.0.0.0:8443".to_owned())
}

/// Go's durations, which podlab uses elsewhere, have no days.
pub(crate) fn days_or_duration(text: &str) -> Result<SimDuration, String> {
    let in_hours = match text.split_once('d') {
        Some((days, rest)) => {
            days.parse::<u16>().ok().map(|it| format!("{}h{rest}", 24 * u32::from(it)))
        }
        None => Some(text.to_owned()),
    };
    let duration = in_hours.and_then(|text| SimDuration::parse(&text));
    duration.ok_or_else(|| "expected a duration such as 90m, 12h or 7d".to_owned())
}

pub(crate) fn classroom(
    args: &Classroom,
    language: Option<Language>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    if let Some(name) = &args.delete {
        super::runtime()?.block_on(stored_classes::delete(&location(args)?, name))?;
        writeln!(out, "Deleted class \"{name}\", with its names, inputs and grades.")?;
        return Ok(0);
    }

    let lessons = programme(&args.lessons, args.sharing)?;
    let mut course = Course::of(&args.course, &lessons)?;
    course.texts = programme::course(&args.lessons)?.and_then(ClassCourse::of);
    let site = match web::command_for_missing_site()?.filter(|_| args.site.is_none()) {
        Some(command) => writeln!(out, "{NO_SITE}\n\n  {command}\n").map(|()| None)?,
        None => Some(of_this_version(web::site(args.site.clone())?)?),
    };

    // A seat has two connections at most, and a full class may still let in half as many again.
    let seats = u64::from(args.seats).max(course.people_count() as u64);
    let files_needed = 3 * seats + 100;
    if rlimit::increase_nofile_limit(u64::MAX).is_ok_and(|limit| limit < files_needed) {
        writeln!(
            out,
            "{seats} participants need {files_needed} open files; raise the limit with `ulimit \
             -n`.\n"
        )?;
    }

    let runtime = super::runtime()?;
    let served = runtime.block_on(serve(
        args,
        lessons,
        course,
        site,
        language.unwrap_or_else(environment::language),
        out,
    ));
    // A replay may still be running on a blocking thread, and nobody needs its result.
    runtime.shutdown_background();
    Ok(served.map(|()| 0)?)
}

/// The server would refuse every browser that has loaded the web app of another version, and
/// reloading could not help.
fn of_this_version(site: Site) -> Result<Site, Failure> {
    let content = |wanted| site.files().find(|(name, _)| *name == wanted).map(|(_, bytes)| bytes);
    let has_module = content("module-file.js").is_some();

    if has_module && content(SITE_VERSION_FILE) != Some(PODLAB_VERSION.as_bytes()) {
        return Err(Failure::input(format!(
            "the web app is not that of podlab {PODLAB_VERSION}, which a class requires; build it \
             again with `node web/build.mjs`, or choose another with --site"
        )));
    }
    Ok(site)
}

fn programme(names: &[String], sharing: SharingOptions) -> Result<Vec<Arc<ClassLesson>>, Failure> {
    let scenarios = match names {
        [] => {
            let all = catalog::all().map_err(Failure::input)?;
            all.iter().map(|one| sources::sized(one, Size::Small)).collect::<Result<_, _>>()?
        }
        names => programme::lessons(names)?,
    };
    sharing.check_lessons(names, &scenarios)?;

    let texts = scenarios
        .iter()
        .map(|scenario| podlab_scenario::notes::text_with_notes(scenario).to_string());
    texts.map(|text| ClassLesson::try_from(text).map(Arc::new).map_err(Failure::input)).collect()
}

async fn serve(
    args: &Classroom,
    lessons: Vec<Arc<ClassLesson>>,
    course: Course<'_>,
    site: Option<Site>,
    language: Language,
    out: &mut dyn Write,
) -> Result<()> {
    let listener = listen(args.listen).with_context(|| {
        format!("cannot listen on {} (use --listen to choose another address)", args.listen)
    })?;
    let bound = listener.local_addr()?;

    let scheme = if args.behind_proxy { "http" } else { "https" };
    let url = match &args.url {
        Some(url) => url.clone(),
        None => Address::parse(&format!("{scheme}://{}", outside_address(bound)))?,
    };

    // Read before the database is touched, so that a wrong file begins no class.
    let given = given_certificate(args)?;

    let (replica, log, mut remarks) = open_class(args, lessons, course, &url).await?;
    let old = stored_classes::sweep(&location(args)?, &args.class).await?;
    remarks.extend(old_classes::remarks(&old, now(), args.database.is_some()));
    let settings = replica.class().settings.clone();

    let (acceptor, fingerprint) = match given {
        Some(given) => given,
        None => tls::acceptor(&settings.certificate)?,
    };
    let own_fingerprint =
        (args.tls_cert.is_none() && !args.behind_proxy).then(|| fingerprint.clone());

    let greeting =
        greeting(args, &replica.class(), &url, own_fingerprint.as_deref(), site.is_some(), remarks);

    let options = Options {
        url: url.to_string(),
        site,
        tls: (!args.behind_proxy).then_some(acceptor),
        own_fingerprint,
        is_behind_proxy: args.behind_proxy,
        seats_max: args.seats.into(),
        language,
        grader: grade,
    };
    http_server::spawn(Box::pin(Server::run(replica, options, listener)));
    writeln!(out, "{greeting}")?;

    if io::stdin().is_terminal() && io::stdout().is_terminal() {
        writeln!(
            out,
            "Enter opens the teacher's app. Ctrl-C stops the server; the same command resumes the \
             class."
        )?;
        open_teacher_app_on_enter(
            &format!("{scheme}://{}", reachable(bound)),
            &fingerprint,
            &settings.teacher_secret,
            language,
        )?;
    }
    out.flush()?;

    tokio::select! {
        ended = log.run(|error| {
            drop(writeln!(out, "Database error; participants continue and retry: {error:#}"));
        }) => ended?,
        stopped = termination_signal() => return Ok(stopped?),
    }
    Ok(writeln!(out, "The class has been deleted, with its names, inputs and grades.")?)
}

/// Begins the class or goes on with it, and applies the options. Also returns what the teacher has
/// to be told about that. All changes are one commit after all checks, so a refusal changes nothing.
async fn open_class(
    args: &Classroom,
    lessons: Vec<Arc<ClassLesson>>,
    course: Course<'_>,
    url: &Address,
) -> Result<(Arc<Replica>, LogWriter, Vec<String>)> {
    // If the class exists, it keeps its stored settings; an unchanged code shows that it is new.
    let new = new_class(args, lessons.clone(), url)?;
    let new_code = new.settings.code.clone();
    let check_new = |new: &Class| course.fit(new, &lessons).map(drop);
    let (replica, mut log) = read_or_begin(location(args)?, &args.class, new, check_new).await?;

    let mut remarks = Vec::new();
    let mut events = Vec::new();
    {
        let class = replica.class();
        let is_new = class.settings.code == new_code;
        if !is_new {
            let (name, seats) = (&args.class, class.seats.len());
            let noun = if seats == 1 { "participant" } else { "participants" };
            remarks.push(format!(
                "Resuming class \"{name}\" with {seats} {noun}. It requires podlab \
                 {PODLAB_VERSION} on every device. --class NAME starts another."
            ));
        }

        // The default lessons are only for a new class, which has them already.
        let named = if args.lessons.is_empty() { &[] } else { &lessons[..] };
        events.extend(course.events(&class, named, is_new, &mut remarks)?);

        let mut schedule = restart::schedule(&class, args, now(), &mut remarks);
        if !is_new {
            restart::check_no_lesson_is_late(&class, &args.class, &events, &schedule, now())?;
            restart::postpone_deletion(&mut schedule, now(), &mut remarks);
        }
        if Arrangements::of(&class).term.is_none() || schedule != Schedule::of(&class) {
            events.push(Event::Schedule(schedule));
        }
        events.extend(args.own_pace.then_some(Event::Pace(Pace::Own)));
        events.extend(args.pass_mark.map(Event::PassMark));
    }

    commit_at_start(&mut log, &events).await?;
    Ok((replica, log, remarks))
}

/// The acceptor and fingerprint of `--tls-cert`, if that is given.
fn given_certificate(args: &Classroom) -> Result<Option<(tls::TlsAcceptor, String)>> {
    let Some(certificate) = &args.tls_cert else { return Ok(None) };

    let mut pem = files::read_text(certificate)? + "\n";
    if let Some(key) = &args.tls_key {
        pem += &files::read_text(key)?;
        pem.push('\n');
    }
    tls::acceptor(&pem).map(Some).with_context(|| certificate.display().to_string())
}

/// The app replays seats. In a process of its own, nothing that a seat does can stop the server.
fn open_teacher_app_on_enter(
    address: &str,
    fingerprint: &str,
    secret: &str,
    language: Language,
) -> io::Result<()> {
    let mut teach = Command::new(std::env::current_exe()?);
    teach.args(["teach", address, "--fingerprint", fingerprint, "--lang", language.tag()]);
    teach.env("PODLAB_TEACHER_SECRET", secret);
    #[cfg(unix)]
    teach.args(["--parent", &std::process::id().to_string()]);

    let open_on_enter = move || {
        for _ in io::stdin().lines().map_while(Result::ok) {
            // The app reports its own errors, and the next Enter tries again.
            drop(teach.status());
        }
    };
    threads::spawn("teach", Box::new(open_on_enter))
}

fn grade(file: &str, text: &str, language: Language) -> Grade {
    let grader = Grader { lessons: Vec::new(), language, timeout: Duration::from_secs(60) };
    grader.grade(file, text).unwrap_or_else(|error| Grade {
        file: file.to_owned(),
        error: Some(error),
        ..Grade::default()
    })
}

fn listen(address: SocketAddr) -> io::Result<TcpListener> {
    let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
    // On Windows this option would let two servers share the port.
    socket.set_reuseaddr(cfg!(unix))?;
    socket.bind(address)?;
    socket.listen(BACKLOG)
}

/// The address at which other computers reach `bound`, as far as this one can tell.
fn outside_address(bound: SocketAddr) -> SocketAddr {
    if bound.ip().is_unspecified()
        && let Ok(address) = address_on_default_route()
    {
        return SocketAddr::new(address, bound.port());
    }
    reachable(bound)
}

/// Connecting a UDP socket only looks up the route, and sends nothing.
fn address_on_default_route() -> io::Result<IpAddr> {
    const DOCUMENTATION_ADDRESS: Ipv4Addr = Ipv4Addr::new(192, 0, 2, 1);

    let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0))?;
    socket.connect((DOCUMENTATION_ADDRESS, DEFAULT_PORT))?;
    Ok(socket.local_addr()?.ip())
}

fn location(args: &Classroom) -> Result<Target> {
    if let Some(given) = &args.database {
        return Target::parse(given, environment::variable);
    }
    let folder = environment::data_folder()
        .context("there is no home folder; specify a file with --database")?;
    std::fs::create_dir_all(&folder).with_context(|| folder.display().to_string())?;
    Ok(Location::File(folder.join("classroom.db")).into())
}

fn new_class(args: &Classroom, lessons: Vec<Arc<ClassLesson>>, url: &Address) -> Result<Class> {
    let started_at = now();
    let ends_at = started_at + args.term().duration_seconds;
    let settings = Settings {
        code: random_code(CODE_LENGTH),
        teacher_secret: random_code(SECRET_LENGTH),
        projector_secret: random_code(SECRET_LENGTH),
        results_secret: random_code(SECRET_LENGTH),
        certificate: tls::self_signed(url.host())?,
        seed: 1,
        started_at,
        delete_at: args.term().delete_at(ends_at),
    };
    Ok(Class::new(settings, lessons, ends_at))
}

fn greeting(
    args: &Classroom,
    class: &Class,
    url: &Address,
    own_fingerprint: Option<&str>,
    has_site: bool,
    remarks: Vec<String>,
) -> String {
    let Settings { code, teacher_secret, delete_at, .. } = &class.settings;
    let paths = links::pages(&class.settings);
    let teachers_url = format!("{url}#teach={}", grouped(teacher_secret));

    // Scripts find the two addresses by their labels, so they stay where no browser can open them.
    let (way_in, use_of_address) = match has_site {
        true => (pages::qr_text(&url.to_string(), code), ""),
        false => (format!("To join      podlab join {url} {code}"), " (not for a browser)"),
    };
    let mut lines =
        vec![format!("{way_in}\nAddress      {url}{use_of_address}\nCode         {code}")];
    if let Some(fingerprint) = own_fingerprint {
        lines.push(format!("Certificate  {fingerprint} (self-signed: browsers warn once)"));
    }

    lines.push("\nKeep these private:".to_owned());
    if !has_site {
        lines.push(format!("To teach     podlab teach \"{teachers_url}\""));
    }
    lines.push(format!("Teacher      {teachers_url}{use_of_address}"));
    lines.push(format!("Projector    {url}{}", paths.projector));
    lines.push(format!("Cards        {url}{}", paths.cards));
    lines.push(format!("Results      {url}{}", paths.results));
    if !Arrangements::of(class).roster.is_empty() {
        lines.push(format!("Links        {url}{}", links::path(&class.settings)));
    }
    lines.push(String::new());
    lines.extend(course::remarks(class));

    if args.listen.ip().is_loopback() && !args.behind_proxy {
        lines.push(
            "Only this computer can join. To let others join, add --listen 0.0.0.0".to_owned(),
        );
    }
    lines.extend(remarks);

    if class.rules.pace == Pace::Own {
        lines.push("Participants work through the lessons at their own pace.".to_owned());
    }

    let end = if now() < class.ends_at {
        format!("ends in {}", time_until(class.ends_at))
    } else {
        "has ended".to_owned()
    };
    let fate = match delete_at {
        Some(delete_at) => format!("will be deleted in {}", time_until(*delete_at)),
        None => "are kept until you delete the class".to_owned(),
    };
    lines.push(format!("The class {end}. Its names and inputs {fate}."));
    lines.join("\n")
}

fn time_until(unix_seconds: u64) -> String {
    restart::time_span(unix_seconds.saturating_sub(now()))
}
