//! The options that have an effect, with their values in a vim that has read no file.

#[derive(Clone, Debug, Default)]
pub(super) struct Options {
    pub(super) autoindent: bool,
    pub(super) expand_tab: bool,
    pub(super) smart_tab: bool,
    pub(super) shift_round: bool,
    pub(super) tab_stop: usize,
    /// 0 for the value of `tabstop`.
    pub(super) shift_width: usize,
    pub(super) soft_tab_stop: usize,
    /// Whether `softtabstop` is negative, and so has the value of `shiftwidth`.
    pub(super) soft_tab_follows_shift: bool,
    /// While `paste` is on, what it has turned off.
    before_paste: Option<Typing>,

    pub(super) ignore_case: bool,
    pub(super) smart_case: bool,
    pub(super) highlight_search: bool,
    pub(super) incremental_search: bool,
    pub(super) wrap_scan: bool,

    pub(super) number: bool,
    pub(super) relative_number: bool,
    pub(super) list: bool,
    pub(super) wrap: bool,
    pub(super) cursor_column: bool,
    pub(super) cursor_line: bool,
    pub(super) ruler: bool,
    pub(super) syntax: bool,
    pub(super) scroll_off: usize,
    /// The lines that ctrl-d moves; 0 for half the window.
    pub(super) scroll: usize,

    pub(super) join_spaces: bool,
    pub(super) fix_end_of_line: bool,
    pub(super) knows_octal: bool,

    /// What the type of the file has brought.
    pub(super) is_yaml: bool,
    pub(super) continues_comments: bool,
    pub(super) has_yaml_indent: bool,
}

#[derive(Clone, Copy, Debug, Default)]
struct Typing {
    autoindent: bool,
    expand_tab: bool,
    smart_tab: bool,
    soft_tab_stop: usize,
    soft_tab_follows_shift: bool,
}

/// What happens when a file turns out to be YAML. Source: `:help :filetype-overview`.
#[derive(Clone, Debug, Default)]
pub(super) struct FileTypes {
    pub(super) has_plugin: bool,
    pub(super) has_indent: bool,
    /// From `autocmd FileType yaml`.
    pub(super) yaml_commands: Vec<String>,
    /// The options that a file of no special type gets, while a YAML file has changed them.
    pub(super) plain: Option<Box<Options>>,
}

impl Options {
    /// Source: `:help option-summary`, and Ubuntu's `/etc/vim/vimrc` for `ruler` and `syntax`.
    pub(super) fn new() -> Self {
        Self {
            tab_stop: 8,
            shift_width: 8,
            wrap_scan: true,
            wrap: true,
            ruler: true,
            syntax: true,
            join_spaces: true,
            fix_end_of_line: true,
            knows_octal: true,
            ..Self::default()
        }
    }

    pub(super) fn shift(&self) -> usize {
        if self.shift_width == 0 { self.tab_stop } else { self.shift_width }
    }

    pub(super) fn soft_tab(&self) -> Option<usize> {
        if self.soft_tab_follows_shift {
            Some(self.shift())
        } else {
            Some(self.soft_tab_stop).filter(|it| *it > 0)
        }
    }

    /// The blanks that fill the cells from `start` up to `end`.
    pub(super) fn blanks_between(&self, start: usize, end: usize) -> Vec<char> {
        let tabs = if self.expand_tab {
            0
        } else {
            (end / self.tab_stop).saturating_sub(start / self.tab_stop)
        };
        let spaces = if tabs == 0 { end.saturating_sub(start) } else { end % self.tab_stop };
        [vec!['\t'; tabs], vec![' '; spaces]].concat()
    }

    pub(super) fn is_pasting(&self) -> bool {
        self.before_paste.is_some()
    }

    /// Source: `:help 'paste'`.
    pub(super) fn set_paste(&mut self, is_on: bool) {
        if is_on {
            self.before_paste = self.before_paste.or(Some(self.typing()));
            self.set_typing(Typing::default());
        } else if let Some(typing) = self.before_paste.take() {
            self.set_typing(typing);
        }
    }

    /// Takes the options that belong to a file from `other`.
    pub(super) fn copy_local(&mut self, other: &Self) {
        self.set_typing(other.typing());
        self.tab_stop = other.tab_stop;
        self.shift_width = other.shift_width;
    }

    fn typing(&self) -> Typing {
        let Self {
            autoindent, expand_tab, smart_tab, soft_tab_stop, soft_tab_follows_shift, ..
        } = *self;
        Typing { autoindent, expand_tab, smart_tab, soft_tab_stop, soft_tab_follows_shift }
    }

    fn set_typing(&mut self, typing: Typing) {
        self.autoindent = typing.autoindent;
        self.expand_tab = typing.expand_tab;
        self.smart_tab = typing.smart_tab;
        self.soft_tab_stop = typing.soft_tab_stop;
        self.soft_tab_follows_shift = typing.soft_tab_follows_shift;
    }
}
