//! A whole script on the workstation, whose streams are those of the caller: `podlab sh --in`.

use podlab_cluster::Input;
use podlab_cluster::workstation::{ScriptInput, WordCall, word_calls};
use podlab_guest_words::Word;

use super::{OBSERVE_INTERVAL, Run};

impl Run {
    /// Starts a script with an open standard input; returns its number on the
    /// [workstation](podlab_cluster::Cluster::workstation). `arguments` begin with `$0`.
    pub fn start_script(&mut self, text: String, arguments: Vec<String>) -> u64 {
        // There is no story to show a hint.
        self.prints_hints = true;

        let number = self.free_script_number();
        let script =
            ScriptInput { number, text, arguments, keeps_stdin_open: true, ..Default::default() };
        self.cluster.submit(Input::Script(script));
        self.cluster.run_until(self.cluster.now());
        number
    }

    /// Gives a script more of its standard input. No bytes are the end.
    pub fn feed_script(&mut self, number: u64, bytes: &[u8]) {
        self.cluster.feed_script(number, bytes);
    }

    /// Runs up to the next evaluation of the lesson.
    pub fn advance(&mut self) {
        self.run_for(OBSERVE_INTERVAL);
    }
}

/// From now on the run does not refuse calls for downloads. The caller has to [`submit`] the replies.
pub fn leave_downloads_to_caller(run: &mut Run) {
    run.caller_downloads = true;
}

/// Gives the cluster inputs from outside the script, and lets them take effect.
pub fn submit(run: &mut Run, inputs: Vec<Input>) {
    for input in inputs {
        run.cluster.submit(input);
    }
    run.cluster.run_until(run.cluster.now());
}

/// Like [`Run::advance`]. `explain` replies to each call of the word `why`.
pub fn advance_explaining(run: &mut Run, explain: &dyn Fn(&Run, &WordCall) -> Input) {
    run.caller_explains = true;
    run.advance();

    let calls = word_calls(&run.cluster).filter(|call| call.word == Word::Why);
    let replies: Vec<Input> = calls.map(|call| explain(run, call)).collect();
    submit(run, replies);
}
