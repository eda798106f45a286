import { Button, Code, FileButton, Paper, PasswordInput, Stack, Text, Title } from '@mantine/core';
import { FileUp } from 'lucide-react';
import { useState } from 'react';
import { signIn } from '../sources/server.ts';

/** Shown if there is neither a server nor a recording. */
export function Welcome({ open }: { open(file: File | null): void }) {
  return (
    <Stack className="welcome" align="center" ta="center" gap="sm">
      <FileUp size={40} strokeWidth={1.4} className="icon busy" />
      <Title order={1} size="h3">
        Drop a recording here
      </Title>
      <Text c="dimmed" size="sm">
        It is read in this browser and sent nowhere. This command makes one:
      </Text>
      <Code>quorate events NAME --export incident.quorate</Code>
      <FileButton onChange={open}>
        {(props) => (
          <Button {...props} mt="sm">
            Choose a file
          </Button>
        )}
      </FileButton>
    </Stack>
  );
}

export function SignIn({ reason }: { reason: string }) {
  const [token, setToken] = useState('');
  return (
    <Paper withBorder p="lg" maw={440} w="100%" mx="auto" mt="10vh">
      <form
        onSubmit={(event) => {
          event.preventDefault();
          signIn(token.replaceAll(/[^\x21-\x7e]/g, ''));
          location.reload();
        }}
      >
        <Stack gap="sm">
          <Title order={1} size="h3">
            Sign in
          </Title>
          <Text size="sm" c="dimmed" className="sentence">
            {reason}.
          </Text>
          <PasswordInput
            label="Token"
            value={token}
            onChange={(event) => setToken(event.target.value)}
            autoComplete="off"
          />
          <Text size="sm" c="dimmed">
            In Kubernetes, enter your token: its RBAC permissions decide what you see. On your own machine,
            the token is in the URL that <Code>quorate ui</Code> has printed.
          </Text>
          <Button type="submit">Sign in</Button>
        </Stack>
      </form>
    </Paper>
  );
}
