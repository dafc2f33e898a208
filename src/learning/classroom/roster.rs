//! The people who are enrolled in a class. Each has a secret from the start, and gets the seat with
//! that secret on first using it.

use std::ops::Not;

use serde::{Deserialize, Serialize};

use podlab_engine::{Sort, SortedMap};

use super::class::{Class, Seat};
use super::event::no_such_seat;
use super::protocol::Refusal;

/// A row of the roster. What the file does not give is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Person {
    pub secret: String,
    /// As it is shown.
    pub name: String,
    pub first_name: String,
    pub last_name: String,
    pub student_number: String,
    pub email: String,
    pub login: String,
    /// The number that Canvas itself has given the person.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub canvas_id: String,
    pub extra_time: Option<ExtraTime>,
    /// Whether the latest file lacks this person. The secret is kept in case that was a mistake.
    #[serde(skip_serializing_if = "Not::not")]
    pub is_withdrawn: bool,
}

/// What a person gets on top of the time of each exam.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum ExtraTime {
    Minutes(u16),
    Percent(u16),
}

/// What tells people apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Identifier {
    StudentNumber,
    Email,
    Login,
    CanvasId,
}

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(from = "Vec<Person>", into = "Vec<Person>")]
pub struct Roster {
    by_secret: SortedMap<String, Person>,
}

impl ExtraTime {
    pub(super) fn seconds(self, limit_seconds: u64) -> u64 {
        match self {
            Self::Minutes(minutes) => 60 * u64::from(minutes),
            Self::Percent(percent) => limit_seconds * u64::from(percent) / 100,
        }
    }
}

impl Identifier {
    pub const ALL: [Self; 4] = [Self::StudentNumber, Self::Email, Self::Login, Self::CanvasId];
}

impl Person {
    #[must_use]
    pub fn identifier(&self, which: Identifier) -> &str {
        match which {
            Identifier::StudentNumber => &self.student_number,
            Identifier::Email => &self.email,
            Identifier::Login => &self.login,
            Identifier::CanvasId => &self.canvas_id,
        }
    }

    #[must_use]
    pub fn first_identifier(&self) -> Option<&str> {
        Identifier::ALL.into_iter().map(|which| self.identifier(which)).find(|it| !it.is_empty())
    }

    fn name_among(&self, namesakes: usize) -> String {
        match self.first_identifier() {
            Some(identifier) if namesakes > 1 => format!("{} ({identifier})", self.name),
            _ => self.name.clone(),
        }
    }

    /// Whether an identifier that both rows have is not the same.
    #[must_use]
    pub fn differs_from(&self, other: &Self) -> bool {
        Identifier::ALL.into_iter().any(|which| {
            let [own, others] = [self, other].map(|person| person.identifier(which));
            !own.is_empty() && !others.is_empty() && !own.eq_ignore_ascii_case(others)
        })
    }
}

/// A name as it is compared: without regard to case, punctuation and the order of its words.
#[must_use]
pub fn comparable(name: &str) -> String {
    let name = name.to_lowercase();
    let mut words: Vec<String> = name
        .split(|sign: char| sign.is_whitespace() || sign == ',')
        .map(|word| word.replace(|sign: char| !sign.is_alphanumeric(), ""))
        .collect();
    words.stable_sort();
    words.concat()
}

impl From<Vec<Person>> for Roster {
    fn from(people: Vec<Person>) -> Self {
        Self { by_secret: people.into_iter().map(|it| (it.secret.clone(), it)).collect() }
    }
}

impl From<Roster> for Vec<Person> {
    fn from(roster: Roster) -> Self {
        roster.by_secret.into_values().collect()
    }
}

impl Roster {
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.by_secret.is_empty()
    }

    #[must_use]
    pub fn person(&self, secret: &str) -> Option<&Person> {
        self.by_secret.get(secret)
    }

    /// Those who have been withdrawn too.
    pub fn everybody(&self) -> impl Iterator<Item = &Person> {
        self.by_secret.values()
    }

    /// The people of the latest file, by name.
    #[must_use]
    pub fn enrolled(&self) -> Vec<&Person> {
        let mut people = Vec::from_iter(self.by_secret.values().filter(|it| !it.is_withdrawn));
        people.stable_sort_by_key(|it| (it.name.to_lowercase(), it.first_identifier()));
        people
    }

    #[must_use]
    pub fn withdrawn_count(&self) -> usize {
        self.by_secret.values().filter(|person| person.is_withdrawn).count()
    }

    pub(super) fn remove(&mut self, secret: &str) {
        self.by_secret.remove(secret);
    }

    pub(super) fn has_name(&self, name: &str) -> bool {
        let name = comparable(name);
        self.by_secret.values().any(|person| comparable(&person.name) == name)
    }

    pub(super) fn is_enrolled(&self, secret: &str) -> bool {
        self.person(secret).is_some_and(|person| !person.is_withdrawn)
    }

    /// Namesakes are told apart by an identifier.
    fn seat_name(&self, person: &Person) -> String {
        let namesakes = self.by_secret.values().filter(|other| other.name == person.name);
        person.name_among(namesakes.count())
    }

    /// The same for all people of the latest file, by their secrets.
    #[must_use]
    pub fn seat_names(&self) -> SortedMap<String, String> {
        let mut namesakes = SortedMap::<&str, usize>::new();
        for person in self.everybody() {
            *namesakes.entry(&person.name).or_default() += 1;
        }

        let enrolled = self.everybody().filter(|person| !person.is_withdrawn);
        enrolled
            .map(|it| (it.secret.clone(), it.name_among(namesakes[&it.name.as_str()])))
            .collect()
    }

    /// A person is recognised by any identifier that has stayed the same, since the others may have
    /// been corrected. Failing that, the name decides. `podlab classroom` refuses a file in which
    /// they contradict each other before it gets here.
    pub fn update(&mut self, mut people: Vec<Person>) {
        let mut missing = std::mem::take(&mut self.by_secret);

        for which in Identifier::ALL.map(Some).into_iter().chain([None]) {
            let key = |person: &Person| match which {
                Some(which) => person.identifier(which).to_lowercase(),
                None => person.name.to_lowercase(),
            };
            let mut secrets = SortedMap::<String, Vec<String>>::new();
            for known in missing.values() {
                secrets.entry(key(known)).or_default().push(known.secret.clone());
            }
            secrets.remove("");

            people.retain(|person| {
                let Some([secret]) = secrets.get(&key(person)).map(Vec::as_slice) else {
                    return true;
                };
                let is_same = |known: &Person| which.is_some() || !known.differs_from(person);
                if !missing.get(secret).is_some_and(is_same) {
                    return true;
                }

                missing.remove(secret);
                let recognised = Person { secret: secret.clone(), ..person.clone() };
                self.by_secret.insert(secret.clone(), recognised);
                false
            });
        }

        let withdrawn = missing.into_values().map(|person| Person { is_withdrawn: true, ..person });
        self.by_secret.extend(withdrawn.chain(people).map(|it| (it.secret.clone(), it)));
    }
}

#[must_use]
pub fn name_is_taken() -> Refusal {
    Refusal::new(
        422,
        "This name is on the roster. Open the link that was sent to you. If you are a guest, give your full name.",
    )
}

impl Class {
    pub(super) fn enrol(&mut self, people: Vec<Person>) {
        self.arrangements.roster.update(people);
        self.roster_version = self.version;
        // Any seat may have become a guest.
        self.broadcast_version = self.version;

        let roster = &self.arrangements.roster;
        for (id, seat) in &mut self.seats {
            let name = match roster.person(&seat.secret) {
                Some(person) => roster.seat_name(person),
                // This seat has joined by the code before its name was on the roster.
                None if roster.has_name(&seat.name) => format!("{} {id}", seat.name),
                None => continue,
            };
            seat.name = name;
            seat.version = self.version;
            seat.writer_version = self.version;
        }
    }

    /// `--seats` does not apply, so that those who join by the code cannot lock anybody out.
    pub(super) fn admit(&mut self, now: u64, secret: String) -> Result<(), Refusal> {
        if self.seat_of(&secret).is_some() {
            return Ok(());
        }

        let roster = &self.arrangements.roster;
        let person = roster.person(&secret).filter(|person| !person.is_withdrawn);
        let name = roster.seat_name(person.ok_or_else(no_such_seat)?);
        self.check_open(now)?;

        self.add_seat(Seat { name, secret, seen_at: now, ..Seat::default() }, self.lesson);
        Ok(())
    }
}
