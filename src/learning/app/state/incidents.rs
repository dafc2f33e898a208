//! The incidents that a learner is offered: those that need only concepts of solved lessons.

use podlab_engine::SortedSet;
use podlab_scenario::incident::{Application, IncidentName, LEVEL_MAX, Topic};

use super::lesson_list::LessonList;

/// The next one of each level on any topic, and then that of each topic.
pub(crate) fn offered(list: &LessonList) -> Vec<IncidentName> {
    let solved = list.scenarios.iter().filter(|lesson| list.is_solved(lesson.name()));
    let learned: SortedSet<&str> =
        solved.flat_map(|it| &it.spec().teaches).map(String::as_str).collect();
    // A newcomer's home opens without reading the applications.
    if learned.is_empty() {
        return Vec::new();
    }

    let levels = (1..=LEVEL_MAX).map(|level| IncidentName { topic: None, level, number: 1 });
    let topics = Topic::ALL.map(|it| IncidentName { topic: Some(it), level: 1, number: 1 });
    let is_fair = |name: &IncidentName| name.needs().all(|concept| learned.contains(&concept));
    let next = |first: IncidentName| {
        // Numbers go through the applications, so one round shows whether any is fair.
        let mut all = (1..).map(|number| IncidentName { number, ..first });
        all.clone().take(Application::built_in().len()).find(is_fair)?;
        all.find(|name| is_fair(name) && !list.is_solved(&name.to_string()))
    };
    levels.chain(topics).filter_map(next).collect()
}

/// The one to play after this one, with the same topic and level.
pub(crate) fn after(list: &LessonList, last: &IncidentName) -> IncidentName {
    let is_alike = |it: &IncidentName| {
        (it.topic, it.level) == (last.topic, last.level) && it.number > last.number
    };
    let offer = offered(list).into_iter().find(is_alike);
    offer.unwrap_or(IncidentName { number: last.number.wrapping_add(1), ..*last })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn offered_after(solved: &[&str]) -> Vec<String> {
        let mut list = LessonList::built_in(None).unwrap();
        for name in solved {
            list.progress.scenarios.entry((*name).to_owned()).or_default().is_solved = true;
        }
        offered(&list).iter().map(ToString::to_string).collect()
    }

    #[test]
    fn only_incidents_on_learned_concepts_are_offered_and_a_solved_one_gives_way() {
        assert_eq!(offered_after(&["first-pod"]), [""; 0]);

        let course = podlab_scenario::course::Course::get();
        let mut solved = Vec::from_iter(course.lessons().take_while(|it| *it != "hello-pod"));
        assert_eq!(offered_after(&solved), ["incident-network-1"]);

        // The other applications have a chart, policies or RBAC, so it is the first one again.
        solved.push("incident-network-1");
        assert_eq!(offered_after(&solved), ["incident-network-8"]);
    }
}
