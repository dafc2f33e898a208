//! `readlink` and `realpath`: resolve symbolic links.

use podlab_machine::fs::view::NodeRef;
use podlab_machine::guest::Context;

/// `readlink [-f] path`, `realpath path…`
pub fn readlink(context: &mut Context<'_, '_>) -> i32 {
    let (letters, operands) = context.options();
    let canonicalizes = context.name() == "realpath" || letters.contains(['f', 'e', 'm']);
    let mut status = i32::from(operands.is_empty());
    for operand in operands {
        let file = context.path(operand);
        let target = context.view().and_then(|view| {
            if canonicalizes {
                return view.canonical(&file).map(Some);
            }
            let place = view.resolve_link(&file)?;
            Ok(match view.node_at(&place) {
                Some(NodeRef::Link(target)) => Some(target.to_owned()),
                _ => None,
            })
        });
        match target {
            Ok(Some(target)) => context.print_line(&target),
            Err(error) if context.name() == "realpath" => {
                context.print_error(&format!("{operand}: {error}"));
                status = 1;
            }
            // `readlink` fails without a word.
            _ => status = 1,
        }
    }
    status
}
