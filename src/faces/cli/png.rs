//! A screen as PNG. The renderer adds dozens of crates, so it is behind the feature `png`, which
//! all release packages enable.

use super::failure::Failure;

/// Draws a picture with the fonts of this computer.
///
/// # Errors
/// When the picture cannot be drawn.
#[cfg(feature = "png")]
pub fn png(svg: &str) -> Result<Vec<u8>, Failure> {
    use resvg::{tiny_skia, usvg};

    let fonts = usvg::FontdbResolver::system();
    let resolvers = usvg::Resolvers { font: &fonts, ..usvg::Resolvers::default() };
    let tree = usvg::Tree::from_str(svg, &usvg::Options::default(), &resolvers)
        .map_err(|error| cannot_draw(error.to_string()))?;
    let size = tree.size().to_int_size();
    let mut pixmap = tiny_skia::Pixmap::new(size.width(), size.height())
        .ok_or_else(|| cannot_draw("the screen has no size".to_owned()))?;
    resvg::render(&tree, tiny_skia::Transform::identity(), &mut pixmap.as_mut());
    pixmap.encode_png().map_err(|error| cannot_draw(error.to_string()))
}

#[cfg(feature = "png")]
fn cannot_draw(reason: String) -> Failure {
    Failure::NotMet(format!("cannot render the image: {reason}"))
}

/// Tells the user how to get a build that can draw PNG.
///
/// # Errors
/// Always.
#[cfg(not(feature = "png"))]
pub fn png(_svg: &str) -> Result<Vec<u8>, Failure> {
    Err(Failure::input(
        "this build does not support PNG: save the screen as .svg, or build podlab with \
         `--features png`",
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_picture_becomes_a_png_or_the_message_says_how() {
        let drawn = png(r#"<svg xmlns="http://www.w3.org/2000/svg" width="8" height="8"/>"#);
        if cfg!(feature = "png") {
            assert!(drawn.unwrap().starts_with(b"\x89PNG"));
        } else {
            assert!(drawn.unwrap_err().to_string().contains("save the screen as .svg"));
        }
    }
}
