package io.restante.ctl.command;

import io.restante.client.http.Request;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import picocli.CommandLine.Command;

@Command(
    name = "keys",
    description = "Show the ids of the encryption keys, and whether a key may be retired.",
    footer = {"  restantectl keys", "  restantectl keys --json"})
final class KeysCommand implements Action {
  @Override
  public ExitCode run(Session session) {
    session.table(
        "keys",
        "key role MAY-BE-RETIRED=mayBeRetired ENCRYPTED-AGAIN=encryptedAgain tables",
        session.api().call(Request.get("/admin/encryption")).objects("keys"));
    return ExitCode.OK;
  }
}
