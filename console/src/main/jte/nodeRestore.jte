@import dev.rekindle.console.page.*
@import dev.rekindle.kubectl.view.NodeRestoreCommands
@param Frame frame
@param NodeRestoreCommands page
@template.part.layout(frame = frame, title = "Restore the control plane", body = @`
  <h1>Restore the control plane</h1>
  <p>The API server stops while <a href="${EtcdId.CONTROL_PLANE.path()}">its etcd</a> is restored, so you do this on the nodes, as root.</p>
  <p><strong>Run one of these commands, on one node.</strong> It shows what is lost and asks first. Then it prints the command with <code>--join</code> for the other nodes. With <code>--dry-run</code> it only checks.</p>
  <div id="copy">
    @for(var choice : page.choices())
      <section>
        <h2>On ${choice.node()}</h2>
        <p>It has a backup from ${Display.time(choice.backup().time())}, ${Display.relative(choice.backup().time())}.</p>
        @template.part.command("on-" + choice.node(), choice.command(), choice.node())
      </section>
    @else
      <section>
        @if(page.atPoint().isPresent())
          <h2>On a node that has recorded that time</h2>
        @else
          <h2>On any node</h2>
          <p class="notice warn">No verified backup matches. This command restores the newest one that the node has.</p>
        @endif
        @template.part.command("any-node", page.atPoint().orElse(NodeRestoreCommands.LATEST), "any node")
      </section>
    @endfor
    <section>
      <h2>On an empty machine</h2>
      <p>${page.atPoint().isPresent() ? "From the copied changes" : "Back to the newest copy"} in a bucket. Install rekindle, put the store's credentials into the environment, and name your recovery file.</p>
      @template.part.command("empty-machine", page.onEmptyMachine(), "an empty machine")
    </section>
  </div>
`)
