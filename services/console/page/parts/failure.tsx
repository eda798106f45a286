import { Alert, Code, Text } from '@mantine/core';
import { CircleX } from 'lucide-react';
import { Component, type ReactNode } from 'react';
import { messageOf, QuorateError } from '../../../../libs/errors/catalogue.ts';

/** What went wrong, and what to do about it. */
export function Failure({ error }: { error: unknown }) {
  return (
    <Alert className="bad" icon={<CircleX size={18} />} py="sm">
      <Text size="sm" fw={600} className="sentence">
        {messageOf(error)}
      </Text>
      {error instanceof QuorateError && (
        <Text size="sm">
          {error.help
            .split('`')
            .map((part, index) => (index % 2 === 0 ? part : <Code key={part}>{part}</Code>))}
        </Text>
      )}
    </Alert>
  );
}

/** A recording may hold anything. A rendering error must not take down the rest of the page. */
export class Guard extends Component<{ children: ReactNode }, { error?: unknown }> {
  override state: { error?: unknown } = {};
  static getDerivedStateFromError = (error: unknown) => ({ error });
  override render() {
    return 'error' in this.state ? (
      <Failure error={`this cannot be shown: ${messageOf(this.state.error)}`} />
    ) : (
      this.props.children
    );
  }
}
