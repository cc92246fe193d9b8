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
    list_own_texts(html)
        .filter(|text| text.contains("{\"") || has_code(text) || has_english_phrase(text))
        .collect()
}

/// The texts outside "Why?" that have a field name, a code or a bracketed fact. The page may have any language.
pub(super) fn find_program_texts(html: &str) -> Vec<String> {
    let mut parts = html.split("<details class=\"why\"");
    let first = parts.next();
    let after_why = parts.filter_map(|part| Some(part.split_once("</details>")?.1));

    first
        .into_iter()
        .chain(after_why)
        .flat_map(list_own_texts)
        .filter(|text| has_field_name(text) || has_rule_id(text) || has_bracketed_fact(text))
        .collect()
}

/// A page may quote an English original if it marks it as one, and cite a legal source by its title.
fn list_own_texts(html: &str) -> impl Iterator<Item = String> {
    html.split('<')
        .filter_map(|element| element.split_once('>'))
        .filter(|(tag, _)| {
            !tag.starts_with("script") && *tag != "cite" && !tag.contains("lang=\"en\"")
        })
        .map(|(_, text)| unescape(text.trim()))
}

fn list_words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|character: char| !character.is_ascii_alphanumeric() && !"_-".contains(character))
}

fn has_field_name(text: &str) -> bool {
    list_words(text).any(|word| word.trim_matches('_').contains('_'))
}

/// True if a word begins with three groups of capitals, as the rule id KZ-VEHICLE-AGE does. Numbers of contracts have digits.
fn has_rule_id(text: &str) -> bool {
    let is_capitals =
        |part: &&str| part.len() > 1 && part.bytes().all(|byte| byte.is_ascii_uppercase());
    list_words(text).any(|word| word.split('-').take_while(is_capitals).count() >= 3)
}

fn has_bracketed_fact(text: &str) -> bool {
    text.split(['[', '【'])
        .skip(1)
        .any(|rest| rest.contains([':', '：']))
}

fn has_code(text: &str) -> bool {
    has_field_name(text)
        || list_words(text).any(|word| {
            word.matches('-').count() >= 2
                && word.contains(char::is_lowercase)
                && !word.contains(char::is_uppercase)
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

#[test]
fn field_names_rule_ids_and_bracketed_facts_are_found_only_outside_why() {
    let html = r#"<p>first_registered differs<p>Too old. [vehicle category: M1]<p>Contract HT-2026-01
        <details class="why"><small>[age: 9]</small><code>KZ-VEHICLE-AGE</code></details><p>RU-FUEL-CLASS"#;

    assert_eq!(
        find_program_texts(html),
        [
            "first_registered differs",
            "Too old. [vehicle category: M1]",
            "RU-FUEL-CLASS"
        ]
    );
}
