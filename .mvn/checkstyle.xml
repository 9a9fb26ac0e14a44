<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
    "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- The style rules that a tool can check, each with its reason. Checks that the compiler or Error Prone already make
     are left out. .editorconfig has the same rules for editors. -->
<module name="Checker">
  <property name="charset" value="UTF-8"/>
  <property name="severity" value="error"/>

  <!-- A side-by-side diff fits on a screen. -->
  <module name="LineLength">
    <property name="fileExtensions" value="java"/>
    <property name="max" value="120"/>
  </module>
  <!-- The width of a tab depends on the editor. -->
  <module name="FileTabCharacter"/>
  <!-- Invisible white space clutters diffs. -->
  <module name="RegexpSingleline">
    <property name="format" value="\s+$"/>
    <property name="message" value="Blanks at the end of the line."/>
  </module>
  <module name="NewlineAtEndOfFile">
    <property name="lineSeparator" value="lf"/>
  </module>
  <!-- Each package states its purpose, its threads and what it may depend on. -->
  <module name="JavadocPackage"/>
  <!-- A class that does not fit into a few screens does more than one thing. -->
  <module name="FileLength">
    <property name="fileExtensions" value="java"/>
    <property name="max" value="400"/>
  </module>

  <!-- Tests are explained by their names and share the main code's packages. They need not be final. -->
  <module name="SuppressionSingleFilter">
    <property name="files" value="[\\/]src[\\/]test[\\/]"/>
    <property name="checks" value="JavadocPackage|MissingJavadocType|FileLength"/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="files" value="[\\/]src[\\/]test[\\/]"/>
    <property name="id" value="finalClass"/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="files" value="[\\/]src[\\/]test[\\/]"/>
    <property name="id" value="stdout"/>
  </module>

  <module name="TreeWalker">
    <!-- Imports are explicit, unique and used. -->
    <module name="AvoidStarImport"/>
    <module name="UnusedImports"/>
    <module name="RedundantImport"/>
    <!-- A fixed order avoids merge conflicts. -->
    <module name="CustomImportOrder">
      <property name="customImportOrderRules" value="STATIC###THIRD_PARTY_PACKAGE"/>
      <property name="sortImportsInGroupAlphabetically" value="true"/>
      <property name="separateLineBetweenGroups" value="true"/>
    </module>
    <!-- A class is found by the name of its file. -->
    <module name="OneTopLevelClass"/>
    <module name="OuterTypeFilename"/>
    <!-- Without braces, a line that is added to a branch can end up outside it. -->
    <module name="NeedBraces"/>
    <!-- An empty block needs a comment that gives the reason. -->
    <module name="EmptyBlock">
      <property name="option" value="text"/>
      <property name="tokens" value="LITERAL_TRY, LITERAL_FINALLY, LITERAL_IF, LITERAL_ELSE, LITERAL_SWITCH"/>
    </module>
    <module name="EmptyCatchBlock"/>
    <!-- A public type states its role and the thread that may call it. -->
    <module name="MissingJavadocType">
      <property name="scope" value="public"/>
    </module>
    <!-- Classes are final unless they are designed for extension. JMH and jcstress extend the classes that they
         run. -->
    <module name="MatchXpath">
      <property name="id" value="finalClass"/>
      <property name="query" value="/COMPILATION_UNIT/CLASS_DEF[not(./MODIFIERS/FINAL or ./MODIFIERS/ABSTRACT
          or ./MODIFIERS/LITERAL_SEALED or ./MODIFIERS/ANNOTATION/IDENT[@text='State' or @text='JCStressTest']
          or ./EXTENDS_CLAUSE/IDENT[ends-with(@text, 'Benchmark')])]"/>
      <message key="matchxpath.match" value="Make the class final, abstract or sealed."/>
    </module>
    <!-- A node's stdout is reserved for messages, so only main classes may refer to it. -->
    <module name="RegexpSinglelineJava">
      <property name="id" value="stdout"/>
      <property name="format" value="System\.out\."/>
      <property name="ignoreComments" value="true"/>
      <property name="message" value="Not to stdout from here: take a stream by the constructor."/>
    </module>
    <!-- No redundant modifiers, and the conventional order. -->
    <module name="RedundantModifier"/>
    <module name="ModifierOrder"/>
    <module name="ArrayTypeStyle"/>
    <!-- 1l reads like 11. -->
    <module name="UpperEll"/>
    <!-- At most one blank line in a row. -->
    <module name="EmptyLineSeparator">
      <property name="tokens"
          value="PACKAGE_DEF, CLASS_DEF, INTERFACE_DEF, ENUM_DEF, RECORD_DEF, METHOD_DEF, CTOR_DEF"/>
      <property name="allowMultipleEmptyLines" value="false"/>
      <property name="allowMultipleEmptyLinesInsideClassMembers" value="false"/>
    </module>
    <!-- Conventional spaces and line breaks, because the build has no formatter. -->
    <module name="OneStatementPerLine"/>
    <module name="LeftCurly"/>
    <module name="RightCurly"/>
    <module name="OperatorWrap"/>
    <module name="NoWhitespaceBefore">
      <property name="allowLineBreaks" value="true"/>
    </module>
    <module name="WhitespaceAfter"/>
    <module name="WhitespaceAround">
      <property name="allowEmptyConstructors" value="true"/>
      <property name="allowEmptyLambdas" value="true"/>
      <property name="allowEmptyMethods" value="true"/>
      <property name="allowEmptyTypes" value="true"/>
    </module>
    <module name="GenericWhitespace"/>
    <module name="MethodParamPad"/>
    <module name="ParenPad"/>
  </module>
</module>
