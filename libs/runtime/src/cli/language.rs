//! Language of the output: from `--lang`, or else from the terminal's locale.

use clap::Args;
use tongguan_language::Language;

/// Options of commands that answer in sentences.
#[derive(Debug, Clone, Default, Args)]
pub struct LanguageArgs {
    /// Language of the output: en, zh or ru; the default is that of the locale.
    #[arg(long, value_name = "LANGUAGE")]
    lang: Option<Language>,
    /// The locale, in the order of POSIX.
    #[arg(long, env = "LC_ALL", hide = true, hide_env_values = true)]
    locale_all: Option<String>,
    #[arg(long, env = "LC_MESSAGES", hide = true, hide_env_values = true)]
    locale_messages: Option<String>,
    #[arg(long, env = "LANG", hide = true, hide_env_values = true)]
    locale: Option<String>,
}

impl LanguageArgs {
    /// The language that the user chose with `--lang`.
    pub fn explicit_language(&self) -> Option<Language> {
        self.lang
    }

    /// Language of the output; English if the locale has no supported language.
    pub fn language(&self) -> Language {
        let locale = [&self.locale_all, &self.locale_messages, &self.locale]
            .into_iter()
            .flatten()
            .find(|locale| !locale.is_empty());

        self.lang
            .or_else(|| locale.cloned().or_else(read_desktop_locale)?.parse().ok())
            .unwrap_or_default()
    }
}

/// Windows and macOS keep the user's language outside the environment.
fn read_desktop_locale() -> Option<String> {
    cfg!(any(windows, target_os = "macos")).then(sys_locale::get_locale)?
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lang_option_overrides_the_locale_and_unknown_locale_is_english() {
        let language_args = |lang, locale_all: &str, locale: &str| LanguageArgs {
            lang,
            locale_all: Some(locale_all.to_owned()),
            locale_messages: None,
            locale: Some(locale.to_owned()),
        };

        assert_eq!(
            language_args(Some(Language::Russian), "zh_CN", "").language(),
            Language::Russian
        );
        assert_eq!(
            language_args(None, "", "zh_CN.UTF-8").language(),
            Language::Chinese
        );
        assert_eq!(
            language_args(None, "C", "zh_CN.UTF-8").language(),
            Language::English
        );
    }
}
