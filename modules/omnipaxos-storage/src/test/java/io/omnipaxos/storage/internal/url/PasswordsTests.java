package io.omnipaxos.storage.internal.url;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

class PasswordsTests {

	private static final List<String> SEPARATORS = List.of(",", ";", "&", "@", "/", ":", "?", "#", " ", "=", ")", "}",
			"%", "%40", "+", "\\", "'", "\"", "$", "\n", "ä", ";middle=", "&middle=", ",middle=", "@middle/");

	/** No URL can be parsed, so the drivers quote it, and connect to nothing. */
	@ParameterizedTest
	@ValueSource(strings = { "jdbc:postgresql://127.0.0.1:port/shop?password=%s&ssl=true",
			"jdbc:postgresql://127.0.0.1:port/shop?user=ann&sslpassword=%s", "jdbc:nosuch://ann:%s@db:5432/shop",
			"jdbc:mysql://127.0.0.1:port/shop?password1=%s", "jdbc:nosuch://(host=db,password=%s)/shop",
			"jdbc:nosuch://address=(host=db)(password=%s)(port=1)/shop", "jdbc:mariadb://127.0.0.1:port/?PWD=%s",
			"jdbc:h2:mem:shop;PASSWORD=%s;NO_SUCH_SETTING=1", "jdbc:sqlserver://db;password={%s};encrypt=true",
			"jdbc:oracle:thin:ann/%s@//db:1521/shop", "jdbc:db2://db:50000/shop:password=%s;" })
	void noPartOfAPasswordIsShown(String form) {
		for (String separator : SEPARATORS) {
			String url = form.formatted("alpha" + separator + "omega");
			String refusal = catchThrowableOfType(SQLException.class, () -> DriverManager.getConnection(url))
				.getMessage();

			assertThat(List.of(Passwords.hideIn(url), Passwords.withoutLogin(url),
					Passwords.hideIn("No suitable driver for " + url),
					Passwords.in(List.of(url), List.of()).hide(refusal)))
				.allSatisfy(
						(shown) -> assertThat(shown).as(url).doesNotContainIgnoringCase("alpha", "middle", "omega"));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "jdbc:postgresql://db:5432/shop?user=ann@corp", "jdbc:h2:file:./data/kv;USER=sa",
			"jdbc:postgresql://[::1]:5432/shop?user=ann@corp", "jdbc:sqlserver://db:1433;user=ann@corp",
			"jdbc:postgresql://one:5432,two:5432/shop?user=ann@corp", "file:/home/ann@corp/log" })
	void aUrlWithoutAPasswordStaysWhole(String url) {
		assertThat(Passwords.hideIn(url)).isEqualTo(url);
	}

	@ParameterizedTest
	@ValueSource(strings = { "jdbc:mysql://db:3306/shop", "jdbc:mysql://ann:shop@db:3306/shop",
			"jdbc:mysql://db:3306/shop?user=ann@corp&password=shop" })
	void theDatabaseIsNamedWithoutTheLogin(String url) {
		assertThat(Passwords.withoutLogin(url)).isEqualTo("jdbc:mysql://db:3306/shop");
	}

}
