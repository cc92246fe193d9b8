//! Reads the links and the visible text of a page. The templates escape every `<` and `"` of a text, so splitting is enough.

/// The links and pictures that stay within the installation, without their fragments.
pub(crate) fn list_links(html: &str, own_path: &str) -> Vec<String> {
    let path_without_query = own_path.split('?').next().unwrap();

    [" href=\"", " src=\""]
        .into_iter()
        .flat_map(|attribute| html.split(attribute).skip(1))
        .filter_map(|rest| {
            let link = unescape(rest.split('"').next()?);
            let link = link.split('#').next()?;
            match link.chars().next()? {
                '/' => Some(link.to_owned()),
                '?' => Some(format!("{path_without_query}{link}")),
                _ => None,
            }
        })
        .collect()
}

/// The texts of a Chinese page that are JSON, a code of the program, or English.
pub(super) fn find_raw_texts(html: &str) -> Vec<String> {
    html.split('<')
        .filter_map(|element| element.split_once('>'))
        // A page may quote an English original if it marks it as one, and cite a legal source by its title.
        .filter(|(tag, _)| {
            !tag.starts_with("script") && *tag != "cite" && !tag.contains("lang=\"en\"")
        })
        .map(|(_, text)| unescape(text.trim()))
        .filter(|text| text.contains("{\"") || has_code(text) || has_english_phrase(text))
        .collect()
}

fn has_code(text: &str) -> bool {
    text.split(|character: char| !character.is_ascii_alphanumeric() && !"_-".contains(character))
        .any(|word| {
            let is_identifier = word.trim_matches('_').contains('_');
            let is_id = word.matches('-').count() >= 2
                && word.contains(char::is_lowercase)
                && !word.contains(char::is_uppercase);
            is_identifier || is_id
        })
}

fn has_english_phrase(text: &str) -> bool {
    let is_word =
        |word: &&str| word.len() > 1 && word.bytes().all(|byte| byte.is_ascii_lowercase());
    let words: Vec<&str> = text.split([' ', ',', '.']).collect();
    words.windows(2).any(|pair| pair.iter().all(is_word))
}

pub(super) fn unescape(text: &str) -> String {
    text.replace("&amp;", "&")
        .replace("&#38;", "&")
        .replace("&#34;", "\"")
}

#[test]
fn json_codes_and_english_are_found_but_not_vins_or_marked_originals() {
    let html = r#"<p>{&#34;code&#34;: 4}<p>状态 CASE_STATE_READY<p>console-no-cases<p>It was refused.
        <p>LSVAU2A37N2100005 26-65-100001<small lang="en">it was refused</small>"#;

    assert_eq!(
        find_raw_texts(html),
        [
            r#"{"code": 4}"#,
            "状态 CASE_STATE_READY",
            "console-no-cases",
            "It was refused."
        ]
    );
}
