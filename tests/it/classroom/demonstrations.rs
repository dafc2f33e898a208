//! What the teacher presents is kept, and seats type along with their own Pods.

use std::path::Path;

use podlab_app::update::demonstration;
use podlab_classroom::teacher_client::TeacherClient;
use podlab_cli::attempt_folder::AttemptFolder;
use podlab_model::Meta;

use super::server::RUNTIME;
use super::workshop::{Room, TEACHER};
use crate::harness::{at_home, slow};

/// Starts the teacher's app anew, with this data folder.
fn start_teacher(room: &mut Room, data: &Path) {
    let transport = room.server.client().into_transport(RUNTIME.handle().clone());
    let secret = room.server.teacher_secret().to_owned();
    let client =
        TeacherClient::new(transport, podlab_class_server::secret::random_number(), secret);

    room.apps[TEACHER] = at_home();
    let app = &mut room.apps[TEACHER];
    app.keep_attempts_in(Box::new(AttemptFolder::new(data.join("attempts"))));
    app.teach_class(client);
    demonstration::keep_in(app, Box::new(AttemptFolder::new(data.join("demonstrations"))));
    room.does(TEACHER, "", "Nobody has joined|Joined: ");
}

#[slow]
#[test]
fn a_demonstration_outlasts_a_look_at_a_seat_and_the_app_and_belongs_to_its_class() {
    let data = tempfile::tempdir().unwrap();
    let mut room = Room::with(&["hello-pod"]);
    start_teacher(&mut room, data.path());
    let progress = room.apps[TEACHER].lesson_list().progress.clone();
    let ada = room.join("Ada");
    room.does(ada, "1 enter", "SECRET reason");
    room.does(ada, "enter", " 2/2 ");
    room.does(TEACHER, "", "Ada .* 2/2");

    room.teacher_chooses("Present", "at the class's step 2");
    room.does(TEACHER, "enter", "(?s) 2/2 .*You are presenting");
    room.does(TEACHER, "'kubectl create configmap flag' enter", "configmap/flag created");
    room.until(|apps| apps[TEACHER].session().unwrap().lesson().is_solved());
    assert_eq!(room.apps[TEACHER].lesson_list().progress, progress);
    assert!(!data.path().join("attempts").exists());

    room.teacher_chooses("Present", "Restart: Raise the flag");
    room.does(TEACHER, "end up enter", "You are presenting");
    room.teacher_chooses("Back to the list", "Joined: 1");
    room.does(TEACHER, "enter", "Ada's cluster");
    room.teacher_chooses("Back to the list", "Joined: 1");
    room.teacher_chooses("Present", "(?s)Continue: The lab.*Continue: Raise the flag");
    room.does(TEACHER, "down enter", "(?s)configmap/flag created.*You are presenting");

    start_teacher(&mut room, data.path());
    room.teacher_chooses("Keep presenting", "You are presenting");
    room.does(
        TEACHER,
        "'kubectl get configmap flag -o name' enter",
        "(?s)created.*-o name.*configmap/flag",
    );
    room.teacher_chooses("Present", "Restart: Raise the flag");
    room.does(TEACHER, "down down enter", "(?s) 1/2 .*You are presenting");

    let mut other = Room::with(&["hello-pod"]);
    start_teacher(&mut other, data.path());
    assert!(!other.does(TEACHER, "ctrl-o", "Present").contains("Keep presenting"));
}

#[slow]
#[test]
fn a_seat_is_shown_and_runs_the_teachers_command_with_the_name_of_its_own_pod() {
    let mut room = Room::with(&["hello-pod"]);
    let ada = room.join("Ada");
    let pod_after = |room: &mut Room, app, command: &str, before: &str| {
        room.does(app, &format!("'clear; kubectl {command}' enter"), "created|deleted");
        let name = |apps: &[podlab_tui::TerminalApp]| {
            let pods = apps[app].session()?.cluster().all::<podlab_model::Pod>();
            let mut names = pods.iter().map(|pod| pod.metadata.name().to_owned());
            names.find(|name| name.starts_with("tickets-") && name != before)
        };
        room.until(|apps| name(apps).is_some());
        name(&room.apps).unwrap()
    };

    // Another image gives the name another hash too.
    let own = pod_after(&mut room, ada, "create deploy tickets --image=nginx:1.27", "");
    room.teacher_chooses("Present", "The lab");
    room.does(TEACHER, "enter", "You are presenting");
    let shown = pod_after(&mut room, TEACHER, "create deploy tickets --image=nginx", "");
    assert_ne!(own, shown);

    room.does(TEACHER, &format!("'kubectl label pod/{shown} a=b' enter"), "labeled");
    room.does(ada, "", &format!("typed: kubectl label pod/{own} a=b"));
    room.does(ada, "ctrl-o down enter enter", &format!("pod/{own} labeled"));

    let next = pod_after(&mut room, ada, "delete pod -l app=tickets --now", &own);
    room.does(ada, "", &format!("typed: kubectl label pod/{next} a=b"));
}
